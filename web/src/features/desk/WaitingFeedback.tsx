import { Alert } from "antd";
import { Link } from "react-router";
import { useWaitingFeedback } from "../../components/useWaitingFeedback";

/** Tells those who answer complaints and suggestions that some wait. */
export function WaitingFeedback() {
  const { waiting } = useWaitingFeedback();
  return (
    waiting > 0 && (
      <Alert type="info" showIcon title={<Link to="/feedback?tab=waiting">有 {waiting} 条投诉建议等您答复</Link>} />
    )
  );
}
