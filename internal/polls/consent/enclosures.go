package consent

import (
	"fmt"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// An official may write a text or attach files when completing (answering) a stage of a vote. This file adds them to
// the public notice that follows, as its enclosure.

// enclosures has, by the code of a notice, the stage whose answer it encloses, what the files are called, and what the
// notice says in their place if there are none, or if an earlier release has stored the answer as not public.
var enclosures = map[string]struct {
	stage              procedure.Stage
	files, ifNotPublic string
}{
	NoticeVote:     {stage: Scheme, files: "方案全文", ifNotPublic: ""},
	NoticeProgress: {stage: Works, files: "有关材料", ifNotPublic: "具体情况和资金使用由组织者在公示栏张贴。"},
	NoticeAccounts: {stage: Accounts, files: "决算", ifNotPublic: "决算由组织者在公示栏张贴。"},
}

// writeEnclosure returns the text and the files that the notice publishes of the answer that has led to it.
func writeEnclosure(notice procedure.Posted, _ []byte, before []procedure.Event) (procedure.Content, error) {
	enclosure, has := enclosures[notice.What]
	if !has {
		return procedure.Content{}, nil
	}

	var history procedure.History
	if err := history.Fold(before, nil); err != nil {
		return procedure.Content{}, err
	}
	answer := history.LastOwnAnswer(enclosure.stage)
	enclosed := polls.Enclosed{Files: answer.Files}
	if option, _ := enclosure.stage.Option(answer.Answer); option.Publishes.Opinion {
		enclosed.Text = answer.Note
	}

	if !answer.Public {
		return procedure.Content{Body: blocks.Text(enclosure.ifNotPublic)}, nil
	}

	body := blocks.Text(enclosed.Text)
	if len(enclosed.Files) > 0 {
		where := fmt.Sprintf("%s（%d 个文件）见本次表决的公示页，扫描本公告的二维码即可查看。",
			enclosure.files, len(enclosed.Files))
		body = blocks.Join(body, blocks.Text(where))
	}

	return procedure.Content{Body: body.Or(enclosure.ifNotPublic), Facts: enclosed}, nil
}
