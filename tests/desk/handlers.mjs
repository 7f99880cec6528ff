// Listeners and route handlers that end with their test. Pages poll, so a handler may be at work whenever a page closes.

const stops = [];
const errors = [];

/** Returns a `wrapped` handler that never rejects, and `stop`, which ignores further calls and awaits those that have begun. */
function track(handler) {
  const calls = [];
  let isStopped = false;
  let isTestOver = false;
  const call = async (args) => {
    try {
      await handler(...args);
    } catch (error) {
      if (isTestOver) return; // Closing the page has interrupted it.
      console.error(error); // The test may fail from its consequences first.
      errors.push(error);
    }
  };
  const stop = async () => {
    isStopped = true;
    await Promise.all(calls);
  };
  stops.push(() => ((isTestOver = true), stop()));
  return { wrapped: (...args) => isStopped || calls.push(call(args)), stop };
}

/** Like `emitter.on`. An error in the handler fails the test. Returns a function that stops it early, and awaits its calls. */
export function listen(emitter, event, handler) {
  const { wrapped, stop } = track(handler);
  emitter.on(event, wrapped);
  return () => (emitter.off(event, wrapped), stop());
}

/** Like `page.route`. An error in the handler fails the test. Requests after the first `times` pass unchanged. */
export function intercept(page, url, handler, { times = Infinity } = {}) {
  // Playwright's own `times` turns interception off in the background, while the page sends its next request.
  return page.route(url, track((route) => (times-- > 0 ? handler(route) : route.fallback())).wrapped);
}

/** Stops all handlers, calls `closePages`, and awaits both. Throws the first error that a handler had during the test. */
export async function endHandlers(closePages) {
  await Promise.all([...stops.splice(0).map((stop) => stop()), closePages()]);
  if (errors.length > 0) throw errors.splice(0)[0];
}
