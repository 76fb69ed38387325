// Recognises what cameras make by its first bytes, because a file's name and media type can be wrong.

export const SIGNATURE_BYTES = 4096;

/** We can clean the first three. `mp4` includes QuickTime and 3GP, and `webm` Matroska. */
type CameraFormat = 'photo' | 'mp4' | 'webm' | 'tiff' | 'other';

/* oxlint-disable no-control-regex -- the signatures are binary */
const SIGNATURES: readonly (readonly [CameraFormat, RegExp])[] = [
  ['photo', /^(\xff\xd8\xff|\x89PNG\r\n|RIFF....WEBP)/s],
  // A text can begin with "The free", but not with a zero.
  ['mp4', /^(....(ftyp|styp|moov|moof|mdat)|\0...(free|skip|wide|pnot|uuid|junk))/s],
  ['mp4', /^\0...[\w ]{4}.*(ftyp|moov|moof|mdat)/s],
  ['webm', /^\x1a\x45\xdf\xa3/],
  // AVI, Flash, Windows Media, RealMedia, MXF and DV.
  ['other', /^(RIFF....AV[IF]|FLV\x01|\x30\x26\xb2\x75|\.RMF\0|\x06\x0e\x2b\x34|\x1f\x07\0)/s],
  // MPEG programs, bare H.264 and H.265, and the recorders of surveillance cameras.
  ['other', /^(\0\0\0?\x01[\xb3\xba\x06\x09\x27\x40\x46\x47\x67]|DHAV|IMKH)/],
  // The transport streams of dashcams and camcorders. Every packet starts with 0x47, in AVCHD after a timestamp.
  ['other', /^(?=.*\0)((\x47.{187}){3}|(....\x47.{187}){3})/s],
  ['other', /^OggS.*(\x80theora|OVP80|\x01video|BBCD)/s],
  // Most raw photos are TIFF files too.
  ['tiff', /^(II\*\0|MM\0\*)/],
];
/* oxlint-enable no-control-regex */

export function detectCameraFormat(file: Buffer): CameraFormat | undefined {
  const head = file.toString('latin1', 0, SIGNATURE_BYTES);
  return SIGNATURES.find(([, signature]) => signature.test(head))?.[0];
}
