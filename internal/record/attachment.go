package record

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// Attachment is one stored file; its content is in the blob store under its hash.
type Attachment struct {
	ID     string    `json:"id" doc:"the id by which requests attach the file, and /attachments/{id} downloads it"`
	Name   string    `json:"name" doc:"the name of the uploaded file"`
	Type   string    `json:"type" doc:"the media type, as detected from the content"`
	Size   int64     `json:"size" doc:"the size in bytes"`
	SHA256 string    `json:"sha256" doc:"the SHA-256 digest of the content, in hexadecimal"`
	Case   string    `json:"case,omitempty" doc:"the number of the case, once the file is used in one"`
	Field  string    `json:"field,omitempty" doc:"the field of the form that lists the file, if any"`
	Ballot bool      `json:"-"` // whether the file is a ballot, which shows how somebody voted
	By     string    `json:"by" doc:"the login of whoever uploaded the file"`
	ByName string    `json:"by_name" doc:"the name of whoever uploaded the file"`
	Unit   string    `json:"unit" doc:"the code of the uploader's unit"`
	At     time.Time `json:"at" doc:"the time of the upload"`
}

// AppendAttachmentIDs returns ids with the ids of a form's attachments added, each once.
func AppendAttachmentIDs(ids []string, papers []procedure.Paper) []string {
	ids = slices.Clip(ids)
	for _, p := range papers {
		ids = AppendOnce(ids, p.ID)
	}
	return ids
}

// Error codes for attachments (附件). They are stable and part of the API.
const (
	CodeAttachment = "attachment.not_found"
	CodeAttached   = "attachment.used"
)

// ErrNoFile returns the error for an attachment that does not exist or that another user uploaded. The user
// cannot tell which.
func ErrNoFile(id string) error {
	return procedure.Errorf(procedure.Invalid, CodeAttachment, "附件 %.80s 不存在，请重新上传", id)
}

// ErrUsedFile returns the error for an attachment of another case. Reusing it would expose it to this case's readers.
func ErrUsedFile(id string) error {
	return procedure.Errorf(procedure.Conflict, CodeAttached, "附件 %.80s 已用于另一办件，请重新上传", id)
}
