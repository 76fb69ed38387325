// The process that converts one picture, from standard input to standard output. It writes nothing if the picture is
// damaged. Its arguments are the file's length, the media type to write, and the Exif orientation.
import { readSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { JsColorType, ResizeFilterType, ResizeFit, Transformer } from '@napi-rs/image';

/** In pixels. */
const MAX_SIDE = 1600;
const QUALITY = 80;
const STANDARD_INPUT = 0;

interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly bytes: Uint8Array;
}

const DEEP_COLOURS = [JsColorType.L16, JsColorType.La16, JsColorType.Rgb16, JsColorType.Rgba16];

/**
 * Averages squares of `factor` pixels a side into one RGBA pixel each. The library's own scaling would need half as
 * much memory again as decoding does.
 */
function shrink({ width, height, bytes }: Pixels, bytesPerSample: number, factor: number): Pixels {
  const bytesPerPixel = bytes.length / (width * height);
  const channels = bytesPerPixel / bytesPerSample;
  // Grey pictures have one sample for all three colours. Of two bytes, the second is the higher.
  const step = channels < 3 ? 0 : bytesPerSample;
  const high = bytesPerSample - 1;
  const hasAlpha = channels % 2 === 0;
  const small = { width: Math.ceil(width / factor), height: Math.ceil(height / factor) };
  const averages = new Uint8ClampedArray(small.width * small.height * 4);
  for (let top = 0, to = 0; top < height; top += factor) {
    for (let left = 0; left < width; left += factor, to += 4) {
      let red = 0,
        green = 0,
        blue = 0,
        alpha = 0,
        count = 0;
      for (let y = top; y < Math.min(top + factor, height); y += 1) {
        for (let x = left; x < Math.min(left + factor, width); x += 1, count += 1) {
          const at = (y * width + x) * bytesPerPixel;
          red += bytes[at + high] ?? 0;
          green += bytes[at + high + step] ?? 0;
          blue += bytes[at + high + 2 * step] ?? 0;
          alpha += hasAlpha ? (bytes[at + bytesPerPixel - 1] ?? 0) : 255;
        }
      }
      averages[to] = red / count;
      averages[to + 1] = green / count;
      averages[to + 2] = blue / count;
      averages[to + 3] = alpha / count;
    }
  }
  return { ...small, bytes: new Uint8Array(averages.buffer) };
}

/** Decodes a picture, and shrinks it by a whole factor to no less than its final size. */
function decode(file: Buffer<ArrayBuffer>): Pixels {
  const picture = new Transformer(file);
  const { width, height, colorType } = picture.metadataSync();
  // That has decoded the picture, so the file can make room for the copy of its pixels.
  file.buffer.resize(0);
  const factor = Math.max(1, Math.floor(Math.max(width, height) / MAX_SIDE));
  return shrink({ width, height, bytes: picture.rawPixelsSync() }, DEEP_COLOURS.includes(colorType) ? 2 : 1, factor);
}

/** Reads into one buffer that can be emptied again. */
function readInput(length: number): Buffer<ArrayBuffer> {
  const file = Buffer.from(new ArrayBuffer(length, { maxByteLength: length }));
  for (let at = 0, read = 1; at < length && read > 0; at += read)
    read = readSync(STANDARD_INPUT, file, at, length - at, null);
  return file;
}

async function convert(length: number, mediaType: string | undefined, orientation: number): Promise<Buffer> {
  const { width, height, bytes } = decode(readInput(length));
  // Frees the full-size picture before the next steps take their memory.
  globalThis.gc?.();
  await nextTurn();
  const picture = Transformer.fromRgbaPixels(bytes, width, height).rotate(orientation);
  if (Math.max(width, height) > MAX_SIDE)
    picture.resize(MAX_SIDE, MAX_SIDE, ResizeFilterType.CatmullRom, ResizeFit.Inside);
  return mediaType === 'image/jpeg' ? picture.jpegSync(QUALITY) : picture.webpSync(QUALITY);
}

const [length, mediaType, orientation] = process.argv.slice(2);
process.stdout.write(await convert(Number(length), mediaType, Number(orientation)).catch(() => ''));
