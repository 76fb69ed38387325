// Files to publish, and a way to add them over HTTP.
import { randomBytes, randomUUID } from 'node:crypto';
import sharp from 'sharp';
import { box, bytesOf, samplesAt, track } from '../../support/film.ts';
import { POSITION } from '../../support/photo.ts';
import type { Reply } from '../../support/requests.ts';

export const EVERYTHING_PUBLIC = { totals: true, names: true, pictures: true };

/** A JPEG of noise, so that no two are the same medium. */
export const newPicture = (width = 16, height = 12): Promise<Buffer> =>
  sharp(randomBytes(width * height * 3), { raw: { width, height, channels: 3 } })
    .jpeg({ quality: 90 })
    .toBuffer();

export const plainPicture = (width: number, height = width, background = 'grey') =>
  sharp({ create: { width, height, background, channels: 4 } });

/** A phone's MP4, with its position. Its frame is the last 100 bytes. */
export function newFilm(handler = 'vide'): Buffer {
  const start = (frame: number) =>
    bytesOf(box('ftyp', 'mp42'), box('moov', box('udta', POSITION), track(handler, samplesAt([frame, 100]))));
  return bytesOf(start(start(0).length + 8), box('mdat', randomBytes(100)));
}

interface Author {
  readonly token: string | undefined;
}

async function send(url: string, method: string, { token }: Author, type: string, body: Buffer | string) {
  const headers = { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID(), 'content-type': type };
  const response = await fetch(url, { method, headers, body: body as BodyInit });
  return { status: response.status, body: (await response.json()) as Reply['body'] };
}

export const upload = (url: string, author: Author, file: Buffer) =>
  send(`${url}/media`, 'POST', author, 'application/octet-stream', file);

/** Adds and describes a file at the service at `url`. @returns the medium's id */
export async function addPicture(
  url: string,
  author: Author,
  description = 'Two people carry a bale.',
  file?: Buffer,
): Promise<string> {
  const added = await upload(url, author, file ?? (await newPicture()));
  if (added.status !== 200) throw new Error(JSON.stringify(added.body));
  const medium = added.body['hash'] as string;
  const body = JSON.stringify({ description, consent: 'agreed' });
  const described = await send(`${url}/media/${medium}/description`, 'PUT', author, 'application/json', body);
  if (described.status !== 200) throw new Error(JSON.stringify(described.body));
  return medium;
}
