// Classes that pages check their input with. Worker threads load index.ts, and could not load these.
export { MatchProtocol, StatedProtocolFile } from '../adoption.commands.ts';
