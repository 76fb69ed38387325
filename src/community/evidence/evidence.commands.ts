import { IsInt, Max, Min } from 'class-validator';
import { IsSha256, IsText } from '#validation';

/**
 * The upload route builds this command after storing the file, so the hash and size are measured, not supplied by the
 * client.
 */
export class FileEvidence {
  /** SHA-256 of the bytes. */
  @IsSha256()
  readonly hash!: string;

  /** In bytes. */
  @IsInt()
  @Min(0)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly size!: number;

  @IsText(100)
  readonly mediaType!: string;
}

/** The service sends this for a file that an erasure has left unused, and again after a restore. */
export class DeleteEvidence {
  readonly hash!: string;
  /** The log position at which the file was found unused. An upload after that saves it. */
  readonly unusedAt?: number;
}
