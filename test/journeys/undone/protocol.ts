import type { Scene } from './scene.ts';

export const protocol: Scene = () => Promise.reject(new Error('not written yet'));
