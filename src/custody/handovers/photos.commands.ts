// The command for adding photos to an accepted load.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, Matches } from 'class-validator';
import { Doc } from '#validation';
import { OnOffer } from '../lots/lot.commands.ts';
import { MOST_PHOTOS } from './rejections.ts';

export class AddArrivalPhotos extends OnOffer {
  @Doc('SHA-256 hashes of photos uploaded with `POST /evidence`.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MOST_PHOTOS)
  @ArrayUnique()
  @Matches(/^[0-9a-f]{64}$/, {
    each: true,
    message: 'evidence must list the SHA-256 hashes of uploaded files, each as 64 hexadecimal digits',
  })
  readonly evidence!: readonly string[];
}
