package caseapi

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/archive"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/training"
	"gongzhi/server/rest"
)

// ExportInput holds the redaction options of a case export.
type ExportInput struct {
	BlackOut bool     `json:"black_out,omitempty" doc:"whether to black out those who have acted, private fields, telephone and identity numbers, and take out the papers"`
	Words    []string `json:"words,omitempty" maxItems:"200" doc:"the words to black out as well; any implies black_out"`
}

// ArchiveKey is the public key that verifies a case's archives.
type ArchiveKey struct {
	Key string `json:"key"`
}

// getArchiveKey returns the public key that verifies a case's archives. It does so for any number, so that it does not
// reveal whether a case exists.
func (s *Service) getArchiveKey(ctx context.Context, in *rest.CasePath) (*rest.Reply[ArchiveKey], error) {
	secret, err := s.ArchiveKeys(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	key, err := secret.Verifier(archive.KeyName)
	return rest.Answer(ArchiveKey{key}), err
}

// exportCase returns a case as one signed archive, without the data that the session may not read, and redacted on
// request. It writes the export to the audit log.
func (s *Service) exportCase(ctx context.Context, in *rest.CaseBody[ExportInput]) (_ *rest.Stream, err error) {
	export, err := s.Cases.Exportable(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	s.exporting.Lock()
	defer s.exporting.Unlock()
	attachments, err := newSpool()
	if err != nil {
		return nil, err
	}

	defer func() {
		if err != nil {
			_ = attachments.Close()
		}
	}()

	parts, err := s.caseDocuments().Archive(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	a, err := s.buildSignedArchive(ctx, export, parts, attachments)
	if errors.Is(err, archive.ErrTooLarge) {
		err = procedure.Invalidf("archive.size", "%v。请逐份下载材料。", err)
	}
	if err != nil {
		return nil, err
	}

	what := "档案"
	if in.Body.BlackOut || len(in.Body.Words) > 0 {
		what = "档案（已涂黑）"
		if err = a.BlackOut(in.Body.Words, nil); err != nil {
			return nil, procedure.Invalidf("archive.word", "%v。", err)
		}
	}

	file := rest.Written(s.Logger, in.Number+" "+what+".zip", "application/zip", func(w io.Writer) error {
		defer attachments.Close()
		return a.WriteZip(w)
	})

	record.NoteExport(ctx, record.AuditEntry{What: "导出" + what, Thing: in.Number}, listCasesOf(parts))
	return file, record.WriteReadings(ctx)
}

// listCasesOf returns the numbers of the cases that the files of an archive come from.
func listCasesOf(parts []cases.ArchivePart) (numbers []string) {
	for _, part := range parts {
		for _, paper := range part.Papers {
			numbers = append(numbers, paper.Case)
		}
	}
	return numbers
}

// buildSignedArchive collects and signs the files of a case; the attachments go into the spool. It refuses a
// broken hash chain.
func (s *Service) buildSignedArchive(
	ctx context.Context, export cases.Export, parts []cases.ArchivePart, attachments *spool,
) (*archive.Archive, error) {
	number := export.Case.Number
	checked, err := s.Reader.VerifyCase(ctx, number)
	if err != nil {
		return nil, err
	}
	if !checked.IsIntact() {
		return nil, procedure.Conflictf("archive.broken", "本办件的记录已被改动，无法签名导出。请联系审计人员。")
	}

	files, err := s.buildFormAndEventFiles(ctx, export, checked)
	if err != nil {
		return nil, err
	}
	if len(export.Private) > 0 {
		files[archive.Private] = []byte(strings.Join(export.Private, "\n") + "\n")
	}

	for _, text := range export.Sensitive {
		for line := range strings.Lines(text) {
			for _, written := range slices.Compact([]string{strings.TrimSpace(line), oneLine(line)}) {
				files[archive.Sensitive] = append(files[archive.Sensitive], written+"\n"...)
			}
		}
	}

	if err := s.addAttachmentFiles(ctx, export, checked, parts, files, attachments); err != nil {
		return nil, err
	}
	secret, err := s.ArchiveKeys(ctx, number)
	if err != nil {
		return nil, err
	}

	signer, err := secret.Signer(archive.KeyName)
	key, keyErr := secret.Verifier(archive.KeyName)
	if err := errors.Join(err, keyErr); err != nil {
		return nil, err
	}

	return archive.Sign(
		fmt.Sprintf("%s，%d 条记录，%s 导出", number, checked.Events, formatDateAndMinute(s.Clock.Now())),
		files,
		attachments.attachments,
		signer,
		key,
	)
}

// namedPeople matches the logins and names of procedure.Actor and procedure.Holder anywhere in an event's JSON.
var namedPeople = regexp.MustCompile(
	`"(?:user|for|preparer)":("(?:[^"\\]|\\.)+"),"(?:name|user_name|for_name|preparer_name)":("(?:[^"\\]|\\.)+")`,
)

// buildFormAndEventFiles returns archive files by name: the form, the verified events as JSON and as text, and
// the people named.
func (s *Service) buildFormAndEventFiles(
	ctx context.Context, export cases.Export, checked record.Verification,
) (map[string][]byte, error) {
	filing, err := s.Reader.CaseFiling(ctx, checked.Case)
	if err != nil {
		return nil, err
	}
	if filing, err = export.Filing(filing); err != nil {
		return nil, err
	}

	events, err := s.Reader.Events(ctx, checked.Case, 0, 0)
	if err != nil {
		return nil, err
	}

	var lines, words bytes.Buffer
	for _, e := range events[:checked.Events] {
		if e, err = export.Event(e); err != nil {
			return nil, err
		}
		if err := json.NewEncoder(&lines).Encode(e); err != nil {
			return nil, err
		}
		fmt.Fprintf(&words, "%d. %s　%s\n", e.Seq, formatDateAndMinute(e.At), oneLine(export.Sentence(e)))
		for line := range strings.Lines(e.Note) {
			fmt.Fprintf(&words, "　　> %s\n", oneLine(line))
		}
	}

	var people []string
	for _, found := range namedPeople.FindAllSubmatch(lines.Bytes(), -1) {
		for _, quoted := range found[1:] {
			var name string
			_ = json.Unmarshal(quoted, &name) // a string that was just encoded
			people = append(people, name+"\n")
		}
	}

	slices.Sort(people)
	form, err := json.MarshalIndent(filing, "", "  ")
	return map[string][]byte{
		"申请表.json":     form,
		"记录.ndjson":    lines.Bytes(),
		"经过.txt":       words.Bytes(),
		archive.People: []byte(strings.Join(slices.Compact(people), "")),
	}, err
}

// oneLine collapses whitespace, so that user input cannot forge a line of the file.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// addAttachmentFiles writes a case's attachments to the spool. To files it adds the notices, the authors' names and an
// index. It names each file by a number, because a file name could not be blacked out. It returns archive.ErrTooLarge
// beyond archive.MaxBytes.
func (s *Service) addAttachmentFiles(
	ctx context.Context, export cases.Export, checked record.Verification, parts []cases.ArchivePart,
	files map[string][]byte, attachments *spool,
) error {
	kase, head := export.Case, "末条摘要 "+checked.Head
	if len(export.Omitted) > 0 {
		head = "\n导出人无权查看「" + strings.Join(export.Omitted, "」「") + "」，档案中不含上述字段和各条记录的摘要。"
	}

	index := fmt.Appendf(
		nil,
		"%s　%s\n%s\n\n经过见 经过.txt，申请表见 申请表.json，原始记录见 记录.ndjson。%s\n"+
			"核验：gongzhi verify archive 本文件.zip --key 公钥。涂黑的字显示为方块。\n",
		kase.Number,
		kase.KindName,
		oneLine(kase.Title),
		head,
	)
	if s.Cases.Training {
		index = append([]byte(training.Notice+"\n"), index...)
	}

	periods, _, err := s.Retention.Erasures(ctx, kase.Number)
	if err != nil {
		return err
	}
	for _, e := range periods {
		line := e.Part.Title() + "：" + s.Periods.Sentence(e, false, s.Clock.Now()) + "。\n"
		switch {
		case e.Erased.IsZero():
		case e.Part == personal.Private: // it tells that one was filled in, so a redaction must hide it
			files[archive.Sensitive] = append(files[archive.Sensitive], line...)
		default:
			index = append(index, line...)
		}
	}
	if len(export.Private) > 0 {
		index = fmt.Appendf(index, "保密字段因保存期满而删除的，记在 %s 中。\n", archive.Sensitive)
	}

	parts, private, mayHavePrivate := splitPrivate(parts)
	if mayHavePrivate || len(export.Private) > 0 {
		index = fmt.Appendf(index, "保密的附件（如有）及其目录在 %s 中。\n", archive.PrivatePapers)
		if err := attachments.add(archive.PrivatePapers, func(w io.Writer) error {
			return writePrivatePapers(ctx, w, private)
		}); err != nil {
			return err
		}
	}

	n, size := 0, 0
	for _, part := range parts {
		index = fmt.Appendf(index, "\n%s\n", part.Title)
		for _, p := range part.Papers {
			index = fmt.Appendf(index, "　%s　%s\n",
				formatDateAndMinute(p.At), cmp.Or(p.Label, oneLine(p.Name)+"（"+oneLine(p.What)+"）"))

			// the person may have acted only in a linked case
			for _, name := range []string{p.By.Name, p.By.ForName, p.By.PreparerName} {
				if name != "" && !slices.Contains(strings.Split(string(files[archive.People]), "\n"), name) {
					files[archive.People] = append(files[archive.People], name+"\n"...)
				}
			}

			for _, text := range p.Sensitive {
				files[archive.Sensitive] = append(files[archive.Sensitive], oneLine(text)+"\n"...)
			}

			if p.Content == nil {
				continue
			}
			n++

			name := fmt.Sprintf("%s/%03d.txt", cmp.Or(p.Folder, "公告"), n)
			if p.File {
				name = fmt.Sprintf("%s%03d%s", archive.Papers, n, path.Ext(p.Name))
			} else if p.Label != "" {
				name = fmt.Sprintf("%s%03d.txt", archive.Papers, n)
			}

			content, err := p.Content(ctx)
			if err != nil {
				return err
			}
			size += len(content)
			if size > archive.MaxBytes {
				return archive.ErrTooLarge
			}

			if !archive.IsAttachment(name) {
				files[name] = content
			} else if err := attachments.addBytes(name, content); err != nil {
				return err
			}

			index = fmt.Appendf(index, "　　→ %s\n", name)
		}
	}

	files["目录.txt"] = index
	return nil
}

// ArchiveKeys provides the keys that sign and verify a case's archives.
type ArchiveKeys interface {
	Signer(name string) (note.Signer, error)
	Verifier(name string) (string, error)
}
