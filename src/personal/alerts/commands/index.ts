// Command classes that pages take forms for. Worker threads load index.ts, and could not load these.
export { SwitchPushOff, SwitchPushOn } from '../subscription.commands.ts';
