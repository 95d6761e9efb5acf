import type { Locator, Page } from '@playwright/test'

/** The glossary, the pictures on the cards, and the printed practice sheet. */
export class Course {
  private readonly page: Page
  /** The explanation of the word that was pressed. */
  readonly meaning: Locator
  readonly paperLink: Locator
  readonly glossary: Locator
  readonly sheetQuestions: Locator
  readonly answerKey: Locator
  readonly solutionLink: Locator
  /** The page that the link of a solution opens, and the leaders in its picture. */
  readonly solution: Locator
  readonly leaders: Locator

  constructor(page: Page) {
    this.page = page
    this.meaning = page.locator(':popover-open')
    this.paperLink = this.meaning.getByRole('link')
    this.glossary = page.getByRole('dialog', { name: 'Glossary' })
    this.sheetQuestions = page.locator('[aria-label="Questions"] article')
    this.answerKey = page.locator('[aria-label="Answer key"]')
    this.solutionLink = page.getByRole('link', { name: 'Your solution' })
    this.solution = page.getByRole('main')
    this.leaders = page.locator('[data-slide] [data-role=leader][data-server]')
  }

  word(text: string): Locator {
    return this.page.getByTestId('lesson-text').getByRole('button', { name: text, exact: true })
  }

  entriesOn(card: Locator): Locator {
    return card.locator('[data-tint]:not([data-shape])')
  }
}
