// The screens that the service renders and the phone takes over.
export * from './controls.tsx';
export * from './home.tsx';
export * from './lots.tsx';
export * from './material-code.ts';
export * from './sums.ts';
export * from './take-in.form.ts';
export * from './take-in.tsx';
export * from './voice.ts';
export * from './yard.ts';
