// Versions before 3.0 left a dashcam's route in what they published. A file must keep its hash, so these are cleaned as
// they are served.
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { Injectable } from '@nestjs/common';
import { cleanFilmStream, FilmNotCleanable, findCleaningStart, planFilm, type FilmPart } from '#community';
import { PublishedFiles, type ByteRange } from '#runtime';

export type Cleaning = readonly FilmPart[] | 'needless' | 'impossible';

@Injectable()
export class EarlyFilms {
  /** A player asks for many ranges. No such film is added any more, so this cannot grow. */
  private readonly known = new Map<string, Cleaning>();

  constructor(private readonly files: PublishedFiles) {}

  async findCleaning(medium: string, size: number): Promise<Cleaning> {
    const cleaning = this.known.get(medium) ?? (await this.plan(medium, size));
    this.known.set(medium, cleaning);
    return cleaning;
  }

  async open(medium: string, parts: readonly FilmPart[], range?: ByteRange): Promise<Readable> {
    const rest = range && { start: findCleaningStart(parts, range.start), end: Infinity };
    return cleanFilmStream(await this.files.read(medium, rest), parts, range);
  }

  private async plan(medium: string, size: number): Promise<Cleaning> {
    const read = async (start: number, length: number) =>
      buffer(await this.files.read(medium, { start, end: start + length - 1 }));
    try {
      return (await planFilm({ size, read }))?.parts ?? 'needless';
    } catch (error) {
      if (error instanceof FilmNotCleanable) return 'impossible';
      throw error;
    }
  }
}
