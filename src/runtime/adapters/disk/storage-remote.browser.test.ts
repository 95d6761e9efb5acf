/** The ports of browsers and of Node close differently, so the same tests run on both. */
import './storage-remote.test'
