/** The version in package.json, which a test compares with this. Recordings name it as their `build`. */
export const version = '0.6.0'
