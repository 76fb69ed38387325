// The sending of alerts. It is apart from the module's index.ts, which every worker thread loads.
export { Dispatcher } from './dispatcher.ts';
export { publicPushKey, PUSH_KEY } from './web-push.ts';
