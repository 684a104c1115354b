import { InputNumber, type InputNumberProps } from "antd";
import { numberText } from "../lib/numbers";

/** A number field that also reads the full-width digits of an input method. */
export function NumberInput(props: InputNumberProps<number>) {
  // antd takes a parser's text as it takes typed text; as a number, an empty field would become 0.
  return <InputNumber<number> parser={(text = "") => numberText(text) as unknown as number} {...props} />;
}
