// The API route for adding photos to an accepted load.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { AddArrivalPhotos } from './photos.commands.ts';

@Controller('lots')
export class ArrivalPhotosController {
  constructor(private readonly commands: Commands) {}

  @Post(':lot/offers/:transfer/evidence')
  @ForLinkedPersons()
  @Describes(
    'Add photos of a load',
    'For the receiver, after accepting it. Upload the photos with `POST /evidence` first.',
  )
  @Rejects('NotYourArrival', 'InAnotherName', 'EvidenceNotFiled', 'PhotoAttachedAlready', 'TooManyPhotos')
  add(@Command(AddArrivalPhotos) command: AddArrivalPhotos, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
