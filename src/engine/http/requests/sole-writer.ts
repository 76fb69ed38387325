// While the example's year is being played, a visitor's command could make its next line fail.
import type { FastifyInstance } from 'fastify';
import { edgeRejections } from '../problems/rejections.ts';

const READING = ['GET', 'HEAD', 'OPTIONS'];

/** Refuses every request that could write, unless it has this key in its `Biolithic-Player` header. */
export function admitOnlyPlayer(server: FastifyInstance, key: string): void {
  server.addHook('onRequest', ({ method, headers }, _reply, done) => {
    const isAdmitted = READING.includes(method) || headers['biolithic-player'] === key;
    done(isAdmitted ? undefined : edgeRejections.ExampleIsPlaying());
  });
}
