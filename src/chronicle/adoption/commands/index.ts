// Input classes that pages validate with. They are kept out of the main index, because worker threads cannot load
// decorators.
export { MatchProtocol, StatedProtocolFile } from '../adoption.commands.ts';
