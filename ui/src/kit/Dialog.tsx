import * as Radix from '@radix-ui/react-dialog';
import { useState, type ReactElement, type ReactNode } from 'react';
import { Button, type Look } from './Button';
import css from './dialog.module.css';
import { Form, type FormProps } from './Form';
import page from './page.module.css';
import { useKitTexts } from './texts';

interface DialogProps {
  /** The button that opens it, and gets the focus back. */
  trigger: ReactElement;
  title: string;
  description?: ReactNode;
  /** Mounted while the dialog is open. */
  children: (close: () => void) => ReactNode;
}

export function Dialog({ trigger, title, description, children }: DialogProps) {
  const texts = useKitTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <Radix.Root open={isOpen} onOpenChange={setOpen}>
      <Radix.Trigger asChild>{trigger}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Overlay className={css.overlay}>
          <Radix.Content
            className={`${page.roomy} ${css.dialog}`}
            {...(description ? {} : { 'aria-describedby': undefined })}
          >
            <Radix.Title>{title}</Radix.Title>
            {description && <Radix.Description className={css.description}>{description}</Radix.Description>}
            {children(() => setOpen(false))}
            <Radix.Close className={css.close} aria-label={texts.close}>
              ×
            </Radix.Close>
          </Radix.Content>
        </Radix.Overlay>
      </Radix.Portal>
    </Radix.Root>
  );
}

interface AskProps<Name extends string> extends Look, Omit<FormProps<Name>, 'submit' | 'onCancel'> {
  /** The text of the button, and the dialog's title unless it has its own. */
  label: string;
  title?: string;
  description?: ReactNode;
}

/** A button that opens a form in a dialog. Without fields it asks for confirmation. */
export function Ask<Name extends string>(props: AskProps<Name>) {
  const { label, title = label, description, primary, small, disabled, onDone, ...form } = props;
  const trigger = <Button {...{ primary, small, disabled }}>{label}</Button>;
  return (
    <Dialog {...{ trigger, title, description }}>
      {(close) => (
        <Form
          {...form}
          submit={label}
          onCancel={close}
          onDone={() => {
            close();
            onDone?.();
          }}
        />
      )}
    </Dialog>
  );
}
