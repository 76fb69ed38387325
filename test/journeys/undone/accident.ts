import type { Scene } from './scene.ts';

export const accident: Scene = () => Promise.reject(new Error('not written yet'));
