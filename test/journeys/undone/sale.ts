import type { Scene } from './scene.ts';

export const sale: Scene = () => Promise.reject(new Error('not written yet'));
