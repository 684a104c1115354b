package cases

import (
	"context"
	"net/url"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// ArchivePart is a section of a case's archive (档案): the documents of one phase of the case.
type ArchivePart struct {
	Title  string        `json:"title"`
	Papers []ArchiveFile `json:"papers"`
}

// DocumentsPart is the title of the part with a case's documents. It names a folder of exported archives.
const DocumentsPart = "文书"

// ArchiveFile is a document, or a link to the console page that represents it.
type ArchiveFile struct {
	Name string    `json:"name"`
	What string    `json:"what" doc:"the way the document came in"`
	At   time.Time `json:"at"`
	Link string    `json:"link"`
	File bool      `json:"file" doc:"whether the link is a download"`

	Content func(context.Context) ([]byte, error) `json:"-"` // reads a file or a notice; nil for a mere link
	// folder of a text in an export; empty means the folder of notices
	Folder string          `json:"-"`
	By     procedure.Actor `json:"-"` // the actor named in What
	// Label marks a confidential attachment. The index of an export, which a redaction keeps, has it in place of Name
	// and What, and the content is stored as an attachment, which a redaction removes.
	Label string `json:"-"`
	// Private marks an attachment that not every reader of the case sees. A redacted export shows no trace of it.
	Private bool `json:"-"`
	// HasPrivateFields marks the link to a case that may have such attachments.
	HasPrivateFields bool `json:"-"`
	// Case is the number of the case that Content comes from. It may be empty for the archive's own case.
	Case string `json:"-"`
	// Sensitive lists the texts of this entry that are blacked out with the names.
	Sensitive []string `json:"-"`
}

// Archive groups documents by section title.
type Archive []ArchivePart

// Add appends a file to a section, and creates the section if needed.
func (a *Archive) Add(part string, p ArchiveFile) {
	i := slices.IndexFunc(*a, func(o ArchivePart) bool { return o.Title == part })
	if i < 0 {
		*a, i = append(*a, ArchivePart{Title: part}), len(*a)
	}
	(*a)[i].Papers = append((*a)[i].Papers, p)
}

// CasePage returns the console path of a case, followed by query.
func CasePage(number, query string) string { return "/cases/" + url.PathEscape(number) + query }
