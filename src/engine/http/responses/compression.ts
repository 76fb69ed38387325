// Compresses pages, data and text files, because on a slow phone connection the download takes longer than the server does.
import { pipeline, type Readable } from 'node:stream';
import { brotliDecompressSync, constants, createBrotliCompress, createBrotliDecompress } from 'node:zlib';
import compress from '@fastify/compress';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';

/** A shorter response fits in one packet anyway. */
const MIN_LENGTH = 1_200;
/** The Brotli quality level. It is twice as fast as the next higher level, and its output is only a tenth larger. */
const QUALITY = 4;
/**
 * Responses up to this length are compressed synchronously. That blocks the event loop barely longer than handing the
 * work to a thread would, and uses half the CPU.
 */
const MAX_SYNC_LENGTH = 16_384;
/** How much is compressed or decompressed at a time, in bytes. */
const PIECE = 256 * 1024;
/** A window of 512 KiB. Every reader who cannot take Brotli needs one in memory. */
const WINDOW_BITS = 19;

const acceptsBrotli = ({ headers }: FastifyRequest): boolean =>
  /\bbr\b(?! ?; ?q=0(?!\.\d*[1-9]))/.test(String(headers['accept-encoding']));

/** Browsers ask for Brotli only over HTTPS, so phones on a hall's own network need gzip. */
export async function compressResponses(server: FastifyInstance): Promise<void> {
  // The plugin would compress evidence of unknown types, which is mostly packed already, and drop its length.
  server.addHook('onSend', ({ headers }, reply, payload, done) => {
    if (reply.getHeader('content-type') === 'application/octet-stream') headers['x-no-compression'] = 'true';
    done(null, payload);
  });
  // A host that has registered the plugin chooses its settings. Fastify refuses a second one.
  if (server.hasReplyDecorator('compress')) return;
  await server.register(compress, {
    encodings: ['br', 'gzip'],
    threshold: MIN_LENGTH,
    syncThreshold: MAX_SYNC_LENGTH,
    globalDecompression: false,
    detectAlreadyCompressed: false,
  });
}

/** A whole text file. It is kept compressed, so that somebody who reads it slowly holds little memory. */
export interface CompressedFile {
  readonly bytes: Buffer;
  /** In bytes, before compression. */
  readonly length: number;
}

/** The compression itself runs off the main thread. */
export async function compressFile(text: AsyncIterable<string>): Promise<CompressedFile> {
  const params = { [constants.BROTLI_PARAM_QUALITY]: QUALITY, [constants.BROTLI_PARAM_LGWIN]: WINDOW_BITS };
  const compressor = createBrotliCompress({ params, chunkSize: PIECE });
  // The pipeline's callback is empty because reading its end rethrows its errors.
  const pieces: Buffer[] = await pipeline(text, compressor, () => {}).toArray();
  return { bytes: Buffer.concat(pieces), length: compressor.bytesWritten };
}

/** Sets the file's encoding or length, and returns the body to send. */
export function prepareCompressedReply(reply: FastifyReply, { bytes, length }: CompressedFile): Buffer | Readable {
  if (acceptsBrotli(reply.request)) {
    void reply.header('content-encoding', 'br');
    return bytes;
  }
  if (length <= PIECE) return brotliDecompressSync(bytes);
  void reply.header('content-length', length);
  return createBrotliDecompress({ chunkSize: PIECE }).end(bytes);
}
