import styles from './Problem.module.css'

/** Shows why a request failed, beside the control that sent it. */
export function Problem({ text }: { readonly text: string | null }) {
  return text === null ? null : <p className={styles.problem}>{text}</p>
}
