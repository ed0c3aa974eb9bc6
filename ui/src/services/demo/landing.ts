import { door } from '../door/door';
import type { VenueService } from '../venue/venueService';

/**
 * Opens the tour if the address names no section and the venue turns out to have one.
 *
 * @param isLikely whether to show no other section until the venue has answered
 */
export function landOnTour(venue: VenueService['store'], isLikely: boolean): void {
  if (window.location.hash !== '') return;
  const usual = door.getState();
  if (isLikely) door.setState({ open: 'tour' });
  const unsubscribe = venue.subscribe(({ hasTour }) => {
    if (hasTour === null) return;
    unsubscribe();
    if (window.location.hash !== '') return;
    if (hasTour) window.location.replace('#tour');
    else door.setState(usual);
  });
}
