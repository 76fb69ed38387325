import { IsInt, Matches, Max, Min } from 'class-validator';
import { IsText } from '#validation';

/**
 * The upload route builds this command after storing the file, so the hash and size are measured, not supplied by the
 * client.
 */
export class FileEvidence {
  /** SHA-256 of the bytes. */
  @Matches(/^[0-9a-f]{64}$/)
  readonly hash!: string;

  /** In bytes. */
  @IsInt()
  @Min(0)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly size!: number;

  @IsText(100)
  readonly mediaType!: string;
}
