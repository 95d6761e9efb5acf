interface TableHeadProps {
  readonly columns: readonly string[]
  /** The column whose name is only for screen readers. */
  readonly hidden?: string
}

export function TableHead({ columns, hidden }: TableHeadProps) {
  return (
    <thead>
      <tr>
        {columns.map((name, i) => (
          <th key={`${i} ${name}`} scope="col">
            {name === hidden ? <span className="vh">{name}</span> : name}
          </th>
        ))}
      </tr>
    </thead>
  )
}
