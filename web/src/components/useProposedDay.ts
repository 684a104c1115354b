import type { FormInstance } from "antd";
import { useEffect, useRef } from "react";

/** At midnight, gives a field its initial value anew, unless the user has changed it. It is for fields that propose today. */
export function useProposedDay(form: FormInstance, field: string, today: string): void {
  const proposed = useRef(today);
  useEffect(() => {
    if (proposed.current !== today && !form.isFieldTouched(field)) {
      form.resetFields([field]);
    }
    proposed.current = today;
  }, [form, field, today]);
}
