/** The package `ws` offers the browser's interface, which is all that is used of it. */
declare module 'ws' {
  export default WebSocket;
}
