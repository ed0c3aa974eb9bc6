import { fireEvent, render, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { AmendInput } from '../../src/screens/blotter/AmendInput';

it.each(['Enter', 'Escape'])('an amendment ignores %s while an input method composes', (key) => {
  const end = vi.fn();
  render(<AmendInput label="Price" name="price" value="2" onChange={vi.fn()} onSave={end} onStop={end} />);
  fireEvent.keyDown(screen.getByLabelText('Price'), { key, isComposing: true });
  expect(end).not.toHaveBeenCalled();
  fireEvent.keyDown(screen.getByLabelText('Price'), { key });
  expect(end).toHaveBeenCalledOnce();
});
