// Reads a picture's size from its header without decoding it, because a small file can decode to gigabytes.

export interface PictureHeader {
  readonly width: number;
  readonly height: number;
  /** The memory that the image library takes for each pixel at its peak. It holds the decoded picture twice. */
  readonly bytesPerPixel: number;
}

/** JPEG markers 0xc0 to 0xcf start a frame header, which holds the image size. These three are the exceptions. */
const NOT_FRAMES = [0xc4, 0xc8, 0xcc];
const BASELINE = 0xc0;
const SCAN = 0xda;

function readJpegHeader(jpeg: Buffer): PictureHeader {
  let frame: number | undefined;
  for (let at = 2; ; at += 2 + jpeg.readUInt16BE(at + 2)) {
    const marker = jpeg.readUInt8(at + 1);
    if (marker >> 4 === 0xc && !NOT_FRAMES.includes(marker)) frame ??= at;
    if (marker !== SCAN || frame === undefined) continue;
    const channels = jpeg.readUInt8(frame + 9);
    // Cameras write all channels in one scan. With several scans, the decoder keeps two bytes for each sample too.
    const isOneScan = jpeg.readUInt8(frame + 1) === BASELINE && jpeg.readUInt8(at + 4) === channels;
    return {
      width: jpeg.readUInt16BE(frame + 7),
      height: jpeg.readUInt16BE(frame + 5),
      bytesPerPixel: Math.max(channels, 3) * (isOneScan ? 2 : 3),
    };
  }
}

/** Any PNG may have a transparent colour, and then decodes to four channels. */
const readPngHeader = (png: Buffer): PictureHeader => ({
  width: png.readUInt32BE(16),
  height: png.readUInt32BE(20),
  bytesPerPixel: png.readUInt8(24) === 16 ? 16 : 8,
});

function readWebpSize(webp: Buffer): readonly [width: number, height: number] {
  const chunk = webp.toString('latin1', 12, 16);
  if (chunk === 'VP8X') return [webp.readUIntLE(24, 3) + 1, webp.readUIntLE(27, 3) + 1];
  if (chunk === 'VP8 ') return [webp.readUInt16LE(26) & 0x3fff, webp.readUInt16LE(28) & 0x3fff];
  const bits = webp.readUInt32LE(21);
  return [(bits & 0x3fff) + 1, ((bits >> 14) & 0x3fff) + 1];
}

/** @throws RangeError if the header is truncated */
export function readPictureHeader(type: string, bytes: Buffer): PictureHeader {
  if (type === 'image/jpeg') return readJpegHeader(bytes);
  if (type === 'image/png') return readPngHeader(bytes);
  const [width, height] = readWebpSize(bytes);
  // An animation's first frame is drawn onto a canvas, which is a third copy.
  return { width, height, bytesPerPixel: 12 };
}
