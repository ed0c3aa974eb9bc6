import { useState } from 'react';
import { Body, Button, Row } from '../../kit';
import { useTranslated } from '../section';

/** The place in a list that the venue gives in pages, newest first, and the buttons that move it. */
export function usePages() {
  const texts = useTranslated({ en: { newer: 'Newer', older: 'Older' }, zh: { newer: '较新', older: '较早' } });
  const [trail, setTrail] = useState<string[]>([]);
  return {
    continuation: trail.at(-1),
    reset: () => setTrail([]),
    buttons: (next?: string) =>
      (trail.length > 0 || next) && (
        <Body>
          <Row>
            <Button small disabled={trail.length === 0} onClick={() => setTrail(trail.slice(0, -1))}>
              {texts.newer}
            </Button>
            <Button small disabled={!next} onClick={() => setTrail([...trail, next!])}>
              {texts.older}
            </Button>
          </Row>
        </Body>
      ),
  };
}
