// @ts-check
/**
 * Shows the Raft playground inside other pages. Load it with `<script src="…/raft-playground.js" defer></script>`.
 * Then `<raft-run src="#/learn/split-vote/3"></raft-run>` is a frame with that link, and so is a code block of the
 * language `raft`, as Markdown makes it, with the scenario in it. See docs/guide/sharing-and-embedding.md. The block keeps its names from the
 * page around it.
 */
{
  const site = new URL('./', /** @type {HTMLScriptElement} */ (document.currentScript).src)
  const parameters = ['view', 'controls', 'theme', 'speed', 'start', 'look']

  /**
   * @typedef {object} FrameState
   * @property {number} step the number that `goTo` takes; a lesson shows it, as in “3 of 12”
   * @property {number} steps the highest such number
   * @property {number} [position] in a lesson, the same as `step`
   * @property {number} [positions] in a lesson, the same as `steps`
   * @property {string} [name] the name of the lesson's step, if it has one
   * @property {number} [storyStep] in a run, the last step of its story that has happened; 0 before the first
   * @property {number} [storySteps] how many steps that story has
   * @property {string} text the sentences that are shown
   * @property {boolean} isPlaying
   * @property {number} height the pixels that the frame needs to show everything
   */

  class RaftRun extends HTMLElement {
    /**
     * What the frame shows. Null until it is loaded. A `state` event tells of changes.
     *
     * @type {FrameState | null}
     */
    state = null
    /** @type {HTMLIFrameElement | null} */
    #frame = null
    #isReady = false
    /** @type {object[]} */
    #waiting = []

    connectedCallback() {
      addEventListener('message', this.#hear)
      // An element that was moved in the page still has its frame, which loads again.
      if (this.#frame !== null) return
      const address = this.#address()
      if (!address.href.startsWith(site.href)) {
        this.textContent = `${address.href} is no link to ${site.href}`
        return
      }
      const frame = document.createElement('iframe')
      frame.allow = 'fullscreen'
      frame.src = address.href
      frame.title = this.title || 'Raft playground'
      frame.loading = 'lazy'
      Object.assign(frame.style, { display: 'block', width: '100%', border: '0' })
      Object.assign(frame.style, { aspectRatio: '4 / 3', minHeight: '300px', maxHeight: '520px' })
      this.#frame = frame
      this.replaceChildren(frame)
    }

    disconnectedCallback() {
      this.#isReady = false
      removeEventListener('message', this.#hear)
    }

    /** After `moveBefore`, the frame goes on as it was. */
    connectedMoveCallback() {}

    /** @param {number | string} step a number as in `state.step`, or the name of a lesson's step */
    goTo(step) {
      this.#send({ raft: 'goTo', step })
    }
    next() {
      this.#send({ raft: 'next' })
    }
    previous() {
      this.#send({ raft: 'previous' })
    }
    /** In a run, `next` and `previous` move by events, and these by the steps of its story. */
    nextStep() {
      this.#send({ raft: 'nextStep' })
    }
    previousStep() {
      this.#send({ raft: 'previousStep' })
    }
    /** In a run, these move by the substeps into which a step opens. In a lesson, they move by its steps. */
    nextSubstep() {
      this.#send({ raft: 'nextSubstep' })
    }
    previousSubstep() {
      this.#send({ raft: 'previousSubstep' })
    }
    play() {
      this.#send({ raft: 'play' })
    }
    pause() {
      this.#send({ raft: 'pause' })
    }

    /** The link in `src`, or the scenario in the element. Without both, a cluster that runs. */
    #address() {
      const text = this.textContent.trim()
      const scenario = text === '' ? '' : `#/scenario?${new URLSearchParams({ text })}`
      const address = new URL(this.getAttribute('src') ?? scenario, site)
      address.searchParams.set('embed', '')
      for (const name of parameters)
        if (this.hasAttribute(name)) address.searchParams.set(name, this.getAttribute(name) ?? '')
      return address
    }

    /** @param {object} command */
    #send(command) {
      if (this.#isReady) this.#frame?.contentWindow?.postMessage(command, site.origin)
      else this.#waiting.push(command)
    }

    /**
     * Only this element's own frame is listened to, and only while it shows the playground.
     *
     * @param {MessageEvent} event
     */
    #hear = ({ source, origin, data }) => {
      if (this.#frame === null || source !== this.#frame.contentWindow || origin !== site.origin)
        return
      if (data?.raft === 'ready') {
        this.#isReady = true
        for (const command of this.#waiting.splice(0)) this.#send(command)
      } else if (data?.raft === 'state') {
        this.state = data
        this.#frame.style.minHeight = `${Math.max(300, data.height)}px`
        this.dispatchEvent(new CustomEvent('state', { detail: data }))
      }
    }
  }

  for (const code of document.querySelectorAll('pre > code.language-raft')) {
    const run = document.createElement('raft-run')
    run.textContent = code.textContent
    code.parentElement?.replaceWith(run)
  }
  customElements.define('raft-run', RaftRun)
}
