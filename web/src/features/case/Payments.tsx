import { useQuery } from "@tanstack/react-query";
import { Alert } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { PaymentTable } from "../../components/payments/PaymentTable";

/** The payments that a case records. It shows nothing if there are none. */
export default function Payments({ number }: { number: string }) {
  const query = useQuery({
    queryKey: keys.case(number, "payments"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/payments", { params: { path: { number } } })),
  });
  if (query.error) {
    return <Alert type="warning" showIcon title={`付款未能加载：${errorMessage(query.error)}`} />;
  }
  if (!query.data?.items.length) {
    return null;
  }
  return (
    <section id="payments" className="panel panel-pad" aria-label="付款">
      <h2>付款</h2>
      <PaymentTable rows={query.data.items} />
    </section>
  );
}
