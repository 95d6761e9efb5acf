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

  constructor(page: Page) {
    this.page = page
    this.meaning = page.locator(':popover-open')
    this.paperLink = this.meaning.getByRole('link')
    this.glossary = page.getByRole('dialog', { name: 'Glossary' })
    this.sheetQuestions = page.locator('[aria-label="Questions"] article')
    this.answerKey = page.locator('[aria-label="Answer key"]')
  }

  word(text: string): Locator {
    return this.page.getByTestId('lesson-text').getByRole('button', { name: text, exact: true })
  }

  entriesOn(card: Locator): Locator {
    return card.locator('[data-tint]')
  }
}
