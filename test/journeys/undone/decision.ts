import type { Scene } from './scene.ts';

export const decision: Scene = () => Promise.reject(new Error('not written yet'));
