// What pages load besides their text: style, font and scripts, made by the build, kept in memory, and fetched by each browser once.
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FastifyInstance } from 'fastify';

const DIRECTORY = fileURLToPath(new URL('../../../../dist/web/assets/', import.meta.url));

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.woff2': 'font/woff2',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webmanifest': 'application/manifest+json',
};

interface Asset {
  readonly type: string;
  readonly bytes: Buffer;
  /** The same, compressed when it was built. */
  readonly brotli?: Buffer;
}

function load(): { readonly files: ReadonlyMap<string, Asset>; readonly version: string } {
  const files = new Map<string, Asset>();
  // Tests of the source run without a build, and without assets.
  const names = existsSync(DIRECTORY) ? readdirSync(DIRECTORY).toSorted() : [];
  for (const name of names) {
    const type = TYPES[extname(name)];
    if (type === undefined) continue;
    const brotli = names.includes(`${name}.br`) ? { brotli: readFileSync(`${DIRECTORY}${name}.br`) } : {};
    files.set(name, { type, bytes: readFileSync(DIRECTORY + name), ...brotli });
  }
  return { files, version: hash('sha256', Buffer.concat([...files.values()].map(({ bytes }) => bytes))).slice(0, 10) };
}

let loaded: ReturnType<typeof load> | undefined;
const assets = (): ReturnType<typeof load> => (loaded ??= load());

/** Address of a file: another one after each build that changes any, so that browsers may keep it for good. */
export const assetPath = (name: string): string => `/assets/${assets().version}/${name}`;

const FOR_GOOD = 'public, max-age=31536000, immutable';
/** A worker loads and connects by the policy of its own file. */
const WORKER_POLICY = "default-src 'none'; connect-src 'self'";

export function serveAssets(server: FastifyInstance): void {
  server.get('/assets/:version/:name', (request, reply) => {
    const { name, version } = request.params as { readonly name: string; readonly version: string };
    const asset = assets().files.get(name);
    if (!asset) return reply.callNotFound();
    void reply.headers({
      'content-type': asset.type,
      'cache-control': version === assets().version ? FOR_GOOD : 'no-store',
      vary: 'accept-encoding',
      'content-security-policy': WORKER_POLICY,
    });
    const offline = /^(yard|alarm)\.worker\.js$/.exec(name)?.[1];
    if (offline) void reply.header('service-worker-allowed', `/${offline}`);
    const compressed = /\bbr\b/.test(String(request.headers['accept-encoding'])) ? asset.brotli : undefined;
    if (compressed) void reply.header('content-encoding', 'br');
    return reply.send(compressed ?? asset.bytes);
  });
}

/** A built file, for a download that has to work without the service. */
export const assetBytes = (name: string): Promise<Buffer> => readFile(DIRECTORY + name);
