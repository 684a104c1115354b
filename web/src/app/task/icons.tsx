// Stands in for @ant-design/icons on the task page, which shows no icons but the one of a button without a text.

const None = () => null;

export const DeleteOutlined = () => <span aria-hidden>✕</span>;

export {
  None as AuditOutlined,
  None as CheckCircleOutlined,
  None as ClockCircleOutlined,
  None as CloseCircleOutlined,
  None as ExclamationCircleOutlined,
  None as FileDoneOutlined,
  None as InboxOutlined,
  None as InfoCircleOutlined,
  None as PaperClipOutlined,
  None as PauseCircleOutlined,
  None as ReloadOutlined,
  None as SearchOutlined,
  None as TeamOutlined,
  None as UploadOutlined,
  None as WarningOutlined,
};
