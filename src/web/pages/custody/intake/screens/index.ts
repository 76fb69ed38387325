// The yard's screens. The server renders them first, and the script on the phone then takes over.
export * from './controls.tsx';
export * from './home.tsx';
export * from './lots.tsx';
export * from './material-code.ts';
export * from './sums.ts';
export * from './take-in.form.ts';
export * from './take-in.tsx';
export * from './formats.ts';
export * from './yard.ts';
