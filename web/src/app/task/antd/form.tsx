import { type ComponentProps, cloneElement, type ReactElement, type ReactNode, useRef, useState } from "react";

type Values = Record<string, string>;

/** The part of antd's FormInstance that the sign-in forms use, on a native form. */
class Handle {
  element: HTMLFormElement | null = null;

  private input(name: string) {
    return this.element?.querySelector<HTMLInputElement>(`input[name="${name}"]`);
  }

  setFieldsValue(values: Values) {
    for (const [name, value] of Object.entries(values)) {
      const input = this.input(name);
      if (input) {
        input.value = value;
      }
    }
  }

  resetFields(names?: string[]) {
    if (names) {
      this.setFieldsValue(Object.fromEntries(names.map((name) => [name, ""])));
    } else {
      this.element?.reset();
    }
  }

  focusField(name: string) {
    this.input(name)?.focus();
  }

  submit() {
    this.element?.dispatchEvent(new Event("submit", { cancelable: true }));
  }
}

export function Form({
  form,
  onFinish,
  children,
}: {
  form?: Handle;
  onFinish: (values: Values) => void;
  children: ReactNode;
}) {
  return (
    <form
      className="stack"
      noValidate
      ref={(element) => {
        if (form) {
          form.element = element;
        }
      }}
      onSubmit={(e) => {
        e.preventDefault();
        if (e.currentTarget.checkValidity()) {
          onFinish(
            Object.fromEntries(
              [...e.currentTarget.querySelectorAll("input")].map((input) => [input.name, input.value]),
            ),
          );
        }
      }}
    >
      {children}
    </form>
  );
}

Form.useForm = function useForm() {
  return [useRef(new Handle()).current];
};

interface ItemProps {
  name: string;
  label: string;
  extra?: ReactNode;
  rules: { required: true; message: string }[];
  children: ReactElement<ComponentProps<"input">>;
}

Form.Item = function Item({ name, label, extra, rules: [rule], children }: ItemProps) {
  const [missing, setMissing] = useState(false);
  return (
    <div className="field">
      <label htmlFor={name}>{label}</label>
      {cloneElement(children, {
        id: name,
        name,
        required: Boolean(rule),
        onInvalid: () => setMissing(true),
        onInput: () => setMissing(false),
      })}
      {missing && (
        <p className="login-error" role="alert">
          {rule?.message}
        </p>
      )}
      {extra && <p className="muted">{extra}</p>}
    </div>
  );
};
