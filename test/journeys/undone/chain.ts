import type { Scene } from './scene.ts';

export const chain: Scene = () => Promise.reject(new Error('not written yet'));
