// Compresses pages and CSV files, because on a slow phone connection the download takes longer than the server does.
import { promisify } from 'node:util';
import { brotliCompress, brotliCompressSync, constants } from 'node:zlib';
import type { FastifyInstance, FastifyRequest } from 'fastify';

const compress = promisify(brotliCompress);

/** A shorter response fits in one packet anyway. */
const MIN_LENGTH = 1_200;
/** The Brotli quality level. It is twice as fast as the next higher level, and its output is only a tenth larger. */
const QUALITY = 4;
/**
 * Responses up to this length are compressed synchronously. That blocks the event loop barely longer than handing the
 * work to a thread would, and uses half the CPU.
 */
const MAX_SYNC_LENGTH = 16_384;
const TYPES = /^text\/(html|csv)/;

export const acceptsBrotli = ({ headers }: FastifyRequest): boolean =>
  /\bbr\b/.test(String(headers['accept-encoding']));

export function compressPages(server: FastifyInstance): void {
  server.addHook('onSend', (request, reply, payload, done) => {
    const worth =
      typeof payload === 'string' && payload.length > MIN_LENGTH && TYPES.test(String(reply.getHeader('content-type')));
    if (!worth || !acceptsBrotli(request)) return done(null, payload);
    const options = {
      params: { [constants.BROTLI_PARAM_QUALITY]: QUALITY, [constants.BROTLI_PARAM_SIZE_HINT]: payload.length },
    };
    const sendCompressed = (bytes: Buffer): void => {
      void reply.header('content-encoding', 'br').removeHeader('content-length');
      done(null, bytes);
    };
    if (payload.length <= MAX_SYNC_LENGTH) return sendCompressed(brotliCompressSync(payload, options));
    compress(payload, options).then(sendCompressed, done);
  });
}
