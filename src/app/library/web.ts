// What `import … from 'biolithic/web'` gives.
export { WebModule as BiolithicWebModule } from '#web/web.module.ts';
