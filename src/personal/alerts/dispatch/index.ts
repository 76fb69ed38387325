// Exports the code that sends alerts. It is kept out of the main index, which every worker thread loads.
export { Dispatcher } from './dispatcher.ts';
export { publicPushKey, PUSH_KEY } from './web-push.ts';
