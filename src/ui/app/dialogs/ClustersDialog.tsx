import { useEffect, useState } from 'react'

import {
  deleteCluster,
  keptClusters,
  type KeptCluster,
} from '../../../runtime/storage/kept-clusters'
import { nameSite } from '../../../runtime/adapters/site-indexeddb'
import { sizeText } from '../../../runtime/recording/size-text'
import { reasonOf } from '../../../core/lib/reason-of'
import { dialogOf } from '../../parts/Dialog'
import { Problem } from '../../parts/Problem'
import { TableHead } from '../../parts/TableHead'
import { useSpoken } from '../../parts/use-spoken'
import styles from './ClustersDialog.module.css'

/**
 * Lists the clusters that this site has stored in the browser. Each can be opened, or deleted with all its
 * data.
 */
export const ClustersDialog = dialogOf('Saved clusters', Clusters)

interface Found {
  readonly site: string
  readonly clusters: readonly KeptCluster[]
  /** One sentence about the clusters, or empty. */
  readonly said: string
}

async function look(said = ''): Promise<Found> {
  const site = await nameSite(new URL('.', location.href).pathname)
  if (site === null) return none('This browser or frame does not let the page store anything.')
  const clusters = await keptClusters(site)
  if (clusters === null) return none('This browser cannot list its databases.')
  return { site, clusters, said }
}

function none(said: string): Found {
  return { site: '', clusters: [], said }
}

function Clusters() {
  const [{ site, clusters, said }, setFound] = useState(none('Loading…'))
  const [problem, setProblem] = useState<string | null>(null)
  useSpoken(said)
  useEffect(() => {
    look().then(setFound, (error: unknown) => setProblem(reasonOf(error)))
  }, [])

  async function remove(name: string): Promise<void> {
    try {
      const isDeleted = await deleteCluster(site, name)
      const told = isDeleted
        ? `${name} was deleted.`
        : `${name} is open in another tab. Close that tab first.`
      setFound(await look(told))
    } catch (error) {
      setProblem(reasonOf(error))
    }
  }

  return (
    <>
      {clusters.length > 0 && (
        <table className={styles.table}>
          <TableHead columns={['Name', 'Size', 'Last opened', 'Actions']} hidden="Actions" />
          <tbody>
            {clusters.map((cluster) => (
              <Row key={cluster.name} cluster={cluster} onDelete={() => remove(cluster.name)} />
            ))}
          </tbody>
        </table>
      )}
      <p className={styles.said}>{said}</p>
      <Problem text={problem} />
    </>
  )
}

interface RowProps {
  readonly cluster: KeptCluster
  readonly onDelete: () => Promise<void>
}

function Row({ cluster: { name, bytes, usedAt }, onDelete }: RowProps) {
  const [isSure, setSure] = useState(false)
  const address = new URL(location.href)
  const isThis = (address.searchParams.get('cluster') ?? 'main') === name
  address.searchParams.set('cluster', name)
  address.hash = ''
  const when = usedAt === null ? 'unknown' : new Date(usedAt).toLocaleString()
  return (
    <tr>
      <th scope="row" translate="no">
        {name}
      </th>
      <td>{sizeText(bytes)}</td>
      <td>{when}</td>
      <td className={styles.actions}>
        {isThis ? (
          'Open on this page'
        ) : (
          <>
            <a className="btn" href={address.href} target="_blank" rel="noreferrer">
              Open
            </a>
            <button
              type="button"
              className="btn"
              onClick={() => {
                setSure(!isSure)
                if (isSure) void onDelete()
              }}
            >
              {isSure ? 'Delete all its data' : 'Delete…'}
            </button>
          </>
        )}
      </td>
    </tr>
  )
}
