package caseapi

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
	"strings"

	"gongzhi/internal/cases"
)

// This file packs the private attachments of an export into one file, so that a redacted archive shows neither their
// number nor their fields.

// splitPrivate returns the sections without their private attachments and without those left empty, and the private
// attachments. mayHave says whether a linked case has private fields, whatever was uploaded to them.
func splitPrivate(parts []cases.ArchivePart) (rest cases.Archive, private []cases.ArchiveFile, mayHave bool) {
	for _, part := range parts {
		for _, p := range part.Papers {
			mayHave = mayHave || p.HasPrivateFields || p.Private
			if p.Private {
				private = append(private, p)
			} else {
				rest.Add(part.Title, p)
			}
		}
	}
	return rest, private, mayHave
}

// writePrivatePapers writes a zip file of the attachments, under their own names, with an index.
func writePrivatePapers(ctx context.Context, out io.Writer, papers []cases.ArchiveFile) error {
	z := zip.NewWriter(out)
	add := func(name string, content []byte) error {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store}) // the archive compresses it
		if err != nil {
			return err
		}
		_, err = w.Write(content)
		return err
	}

	index := fmt.Appendf(nil, "保密附件共 %d 份\n", len(papers))
	withoutFolders := strings.NewReplacer("/", "_", `\`, "_")
	for i, p := range papers {
		content, err := p.Content(ctx)
		if err != nil {
			return err
		}

		name := fmt.Sprintf("%03d %s", i+1, withoutFolders.Replace(oneLine(p.Name)))
		if err := add(name, content); err != nil {
			return err
		}
		index = fmt.Appendf(index, "%s　%s　%s（%s）\n", p.Case, formatDateAndMinute(p.At), name, oneLine(p.What))
	}

	if err := add("目录.txt", index); err != nil {
		return err
	}
	return z.Close()
}
