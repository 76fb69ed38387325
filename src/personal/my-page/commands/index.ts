// Command classes that pages take forms for. Worker threads load index.ts, and could not load these.
export * from '../calendar-address.commands.ts';
