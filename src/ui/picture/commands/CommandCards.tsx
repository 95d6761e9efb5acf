import { peerName } from '../../../core/explain/words'
import { clientId } from '../../../core/server/messages'
import { select } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { Note } from '../layout/Notes'
import { useStage } from '../layout/stage-context'
import { useWrongAnswers } from '../verdicts/use-client-verdict'
import type { CommandCard } from './command-card'
import styles from './CommandCards.module.css'
import { useCommandCards } from './use-command-cards'

/** A stage has room for about one card in so many lines of text, squared. */
const roomPerCard = 190

/** A card beside its server for each command that matters now. Where room is short, answered commands leave first. */
export function CommandCards() {
  const { size, font } = useStage().layout
  const cards = useCommandCards()
  const pageClients = useFrameStore(useStores().clusterStore, ({ world }) =>
    Object.keys(world?.clients ?? {}),
  )
  if (cards === null) return <span data-reading hidden />
  const most = Math.max(2, Math.floor((size.width * size.height) / font ** 2 / roomPerCard))
  const waiting = cards.filter(({ state }) => state === 'waiting')
  const others = cards.filter(({ state }) => state !== 'waiting').toReversed()
  const kept = new Set([...waiting, ...others].slice(0, most))
  const isOnlyClient = (id: string) => pageClients.length === 1 && pageClients[0] === id
  return (
    <>
      {cards
        .filter((card) => kept.has(card))
        .map((card) => (
          <Card
            key={`${card.client} ${card.serial}`}
            card={card}
            isNamed={!isOnlyClient(card.client)}
          />
        ))}
      {waiting.length > most && (
        <Note at={{ x: 0, y: size.height }} className={styles.more}>
          More commands wait
        </Note>
      )}
    </>
  )
}

function Card({ card, isNamed }: { readonly card: CommandCard; readonly isNamed: boolean }) {
  const { client, serial, server, request, event, wrongWord } = card
  const { viewStore } = useStores()
  const { layout } = useStage()
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'client' && selection.client === client
  })
  const isAnsweredWrong = useWrongAnswers().some(
    (wrong) =>
      wrong.client === client && wrong.serial === serial && wrong.event === (event ?? wrong.event),
  )
  const isWrong = isAnsweredWrong && wrongWord !== null
  const outcome = isWrong ? `${card.outcome}, ${wrongWord}` : card.outcome
  const name = peerName(client)
  const place = server === null ? undefined : layout.servers.get(server)
  return (
    <Note
      at={server === null || place === undefined ? { x: 0, y: 0 } : server}
      towards={place && layout.clientPlace(place)}
      className={`${styles.card} nopan`}
    >
      {server !== null && (
        <svg aria-hidden="true">
          <path data-tail />
          <path
            data-tail
            className={styles.hit}
            onClick={() => select(viewStore, { type: 'link', a: clientId(client), b: server })}
          />
        </svg>
      )}
      <button
        type="button"
        aria-label={`Client ${name}, ${request}${server === null ? '' : ` at ${server}`}, ${outcome}`}
        aria-pressed={isSelected}
        data-client={name}
        data-state={isWrong ? 'wrong' : card.state}
        onClick={() => select(viewStore, isSelected ? null : { type: 'client', client })}
      >
        <span>
          {isNamed && <b>{`${name} `}</b>}
          <code>{request}</code>
        </span>
        <span className={styles.outcome}>{outcome}</span>
      </button>
    </Note>
  )
}
