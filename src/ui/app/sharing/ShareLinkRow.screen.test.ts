import { fireEvent } from '@testing-library/dom'
import { createElement, useState } from 'react'
import { it } from 'vitest'

import { maxLinkLength } from '../../../runtime/recording/run-link'
import { useStores } from '../../parts/stores'
import { openPicture, threeInStep } from '../../picture/testing/pictures'
import { shownNow } from '../../playground/sharing/shared-from'
import { sees } from '../testing/open-app'
import { one } from '../testing/read-page'
import { ShareLinkRow } from './ShareLinkRow'

/** The link to a whole branch that claims to have this many events. */
function Row({ length }: { readonly length?: number }) {
  const stores = useStores()
  const [shown] = useState(() => {
    const now = shownNow(stores)
    return now && { ...now, length: length ?? now.length }
  })
  const [words, onWords] = useState({ title: '', note: '' })
  return shown && createElement(ShareLinkRow, { shown, extent: 'branch', words, onWords })
}

it('warns of a link as soon as a note makes it longer than programs keep whole', async () => {
  await openPicture(threeInStep, createElement(Row))
  const link = (await one('input[readonly]')) as HTMLInputElement
  const field = await one('[aria-label="Note for the reader"]')
  const room = maxLinkLength - link.value.length - '&note='.length
  // A euro sign takes nine characters of a link.
  const note = '€'.repeat(Math.floor(room / 9)) + 'x'.repeat(room % 9)
  fireEvent.change(field, { target: { value: note } })
  await sees(`${maxLinkLength} characters.`)
  fireEvent.change(field, { target: { value: `${note}x` } })
  await sees('some programs cut off links that are so long')
})

it('offers other ways to share a run that is too long for a link', async () => {
  await openPicture(threeInStep, createElement(Row, { length: 500_001 }))
  await sees('This run is too long for a link. Share fewer steps')
})
