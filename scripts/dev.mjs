// Builds the service with its assets, then runs it. `npm run start:dev` restarts this script whenever src changes.
// It uses nodemon, because `node --watch` loses track of files that an editor saves by replacing them.
await import('./build.mjs');
const { start } = await import('../dist/main.js');
process.exitCode = await start(process.argv.slice(2));
