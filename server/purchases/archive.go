package purchases

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/purchases/contracts"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// A case's archive is the downloadable set of its records. This file adds the records of a purchase, such as the
// suppliers' offers and letters and the contracts.

// addArchiveFiles adds to a case's archive its offers, committee history, letters, notice placements, remedies,
// contracts and links to related archives. A file that names or quotes a bidder has a Label, so that a redacted
// export leaves it out.
func (s *Service) addArchiveFiles(ctx context.Context, c record.Case, list *cases.Archive) error {
	for _, add := range []func(context.Context, record.Case, *cases.Archive) error{
		s.archiveParentLink, s.archiveOffers, s.archiveCommittee, s.archiveLetters, s.archivePlacements,
		s.archiveRemedies, s.archiveContracts, s.archiveProjectLinks,
	} {
		if err := add(ctx, c, list); err != nil {
			return err
		}
	}
	return nil
}

// textFile returns the Content function of an archive file that consists of lines of text.
func textFile(lines ...string) func(context.Context) ([]byte, error) {
	return func(context.Context) ([]byte, error) { return []byte(strings.Join(lines, "\n") + "\n"), nil }
}

// archiveOffers adds to the archive the opened offers that the user may read, with their files, password resets and
// final prices. Unopened and replaced offers are listed by fingerprint only.
func (s *Service) archiveOffers(ctx context.Context, c record.Case, list *cases.Archive) error {
	if s.Hooks[c.Kind].Tender == nil {
		return nil
	}

	words := archiveWordsOf(c)
	part := words.offer
	page := cases.CasePage(c.Number, "")
	for round, rounds := 1, 1; round <= rounds; round++ {
		offers, err := s.getCaseOffers(ctx, &offersInput{CasePath: rest.CasePath{Number: c.Number}, Round: round})
		if err != nil {
			return err
		}

		rounds = offers.Body.Rounds
		for _, r := range offers.Body.Resets {
			name, what := r.Supplier+"的密码重设记录", strings.Join(append([]string{r.What}, r.Since...), "；")
			list.Add(part, cases.ArchiveFile{
				Name:    name,
				What:    what,
				At:      r.At,
				Link:    page,
				Label:   words.firm + "的密码重设记录",
				Content: textFile(name, what),
			})
		}

		if offers.Body.State != "open" && (round < rounds || !c.State.Open()) {
			if err := s.archiveUnopenedOffers(ctx, c, round, part, list); err != nil {
				return err
			}
		}

		var key []string // what the labels stand for
		for i, o := range offers.Body.Offers {
			bidder := purchases.BidderName(o.Supplier, o.Members)
			label := fmt.Sprintf("第 %d 次%s第 %d 份", round, words.round, i+1)
			key = append(key, label+"："+bidder+" "+o.Code)

			list.Add(part, cases.ArchiveFile{
				Name:    bidder + "的" + words.price + "和说明",
				What:    "核对码 " + o.Fingerprint,
				At:      o.At,
				Link:    page,
				Label:   label + "的" + words.price + "和说明",
				Content: textFile(formatOfferAsLines(o, words)...),
			})
			for j, f := range o.Files {
				link := fmt.Sprintf("/api/v1/cases/%s/offers/%d/files/%d?round=%d",
					url.PathEscape(c.Number), i+1, j+1, round)
				key = append(key, fmt.Sprintf("　第 %d 个文件：%s", j+1, oneLine(f.Name)))

				which := &tenders.OfferFileInput{
					CasePath: rest.CasePath{Number: c.Number},
					Round:    round,
					Offer:    i + 1,
					File:     j + 1,
				}
				list.Add(part, cases.ArchiveFile{
					Name:  f.Name,
					What:  bidder + "递交",
					At:    o.At,
					Link:  link,
					File:  true,
					Label: fmt.Sprintf("%s的第 %d 个文件", label, j+1),
					Content: func(ctx context.Context) ([]byte, error) {
						_, content, err := s.Tenders.OpenOfferFile(ctx, which)
						return content, err
					},
				})
			}
		}

		if len(key) > 0 {
			name := fmt.Sprintf("第 %d 次%s的%s清单", round, words.round, words.offer)
			what := "每份" + words.offer + "对应的" + words.firm + "和文件名"
			list.Add(part, cases.ArchiveFile{
				Name:    name,
				What:    what,
				At:      *offers.Body.Until,
				Link:    page,
				Label:   name + "（" + what + "）",
				Content: textFile(key...),
			})
		}

		for _, f := range offers.Body.Former {
			what := "核对码 " + f.Fingerprint + "，" + tenders.PreciseTime(f.Ended) + " 撤回或被替换，不予开启"
			list.Add(part, cases.ArchiveFile{Name: "撤回、替换的一份", What: what, At: f.At, Link: page})
		}

		for _, f := range offers.Body.Finals {
			if f.State == "open" {
				name := fmt.Sprintf("第 %d 次采购第 %d 轮最后报价", round, f.Round)
				list.Add(part, cases.ArchiveFile{
					Name:    name,
					What:    "已开启",
					At:      f.From,
					Link:    page,
					Label:   name,
					Content: textFile(finalLines(name, f)...),
				})
			}
		}
	}

	return nil
}

// archiveUnopenedOffers adds the time and fingerprint of each offer of a round that ended unopened to the archive
// section named part.
func (s *Service) archiveUnopenedOffers(
	ctx context.Context, c record.Case, round int, part string, list *cases.Archive,
) error {
	v, err := s.Tenders.LoadVisibleOffers(ctx, c.Number, round)
	if err != nil || v.Last.No == 0 {
		return err
	}

	receipts, err := s.Bidding.Unopened(ctx, v.Last)
	kind := archiveWordsOf(c).round
	for i, r := range receipts {
		list.Add(part, cases.ArchiveFile{
			Name: fmt.Sprintf("第 %d 次%s第 %d 份", round, kind, i+1),
			What: "核对码 " + r.Fingerprint + "，已收到，未开启",
			At:   r.At,
			Link: cases.CasePage(c.Number, ""),
		})
	}

	return err
}

func formatOfferAsLines(o OpenedOffer, words archiveWords) []string {
	lines := []string{
		words.firm + "：" + o.Supplier,
		"统一社会信用代码：" + o.Code,
		"联系人：" + o.Contact + " " + o.Phone,
		"递交时间：" + tenders.PreciseTime(o.At),
		"核对码：" + o.Fingerprint,
		"密封的" + words.price + "：" + rules.Yuan(o.Fen) + " 元",
	}

	for _, m := range o.Members {
		lines = append(lines, fmt.Sprintf("联合体成员：%s %s，合同份额 %d%%", m.Name, m.Code, m.Share))
	}
	if o.Project != "" {
		lines = append(lines, "项目："+o.Project)
	}

	for _, l := range o.Lines {
		lines = append(lines, "预算："+l.Name+" "+rules.Yuan(l.Fen)+" 元")
	}
	for n, f := range o.Files {
		lines = append(lines, fmt.Sprintf("第 %d 个文件：%s（%d 字节）", n+1, f.Name, f.Size))
	}

	return append(lines, "说明：", o.Statement)
}

// finalLines returns a round of final prices as lines of Chinese text, headed by name.
func finalLines(name string, f tenders.FinalPriceRound) []string {
	lines := []string{name, "截止时间：" + tenders.PreciseTime(f.Until)}
	for _, p := range f.Prices {
		line := strings.TrimSpace(p.Supplier+" "+p.Code) + "：" +
			map[string]string{"online": "网上提交", "paper": "书面提交", "left": "退出", "none": "没有提交"}[p.How]
		if p.Fen > 0 {
			line += " " + rules.Yuan(p.Fen) + " 元"
		}
		if p.At != nil {
			line += "，" + tenders.PreciseTime(*p.At) + "，核对码 " + p.Fingerprint
		}
		lines = append(lines, line)
	}
	return lines
}

// archiveLetters adds the suppliers' letters that have not become cases of their own.
func (s *Service) archiveLetters(ctx context.Context, c record.Case, list *cases.Archive) error {
	if s.Hooks[c.Kind].Tender == nil {
		return nil
	}

	letters, err := s.Tenders.ListCaseLetters(ctx, &rest.CasePath{Number: c.Number})
	if err != nil {
		return err
	}

	firm := archiveWordsOf(c).firm
	for _, l := range letters.Body {
		if l.Case == "" {
			list.Add(firm+"来函", cases.ArchiveFile{
				Name:    l.Title,
				What:    l.Supplier + "来函（未登记）",
				At:      l.At,
				Link:    cases.CasePage(c.Number, ""),
				Label:   l.Title,
				Content: textFile(l.Title, firm+"："+l.Supplier, "收到时间："+tenders.PreciseTime(l.At), "", l.Points),
			})
		}
	}

	return nil
}

// linkedCases returns the visible children of c, and the visible cases of its letters that are no children (a 质疑 that
// was not admitted).
func (s *Service) linkedCases(ctx context.Context, c record.Case) (all []record.Case, err error) {
	scope := access.From(ctx).Scope
	family, err := s.Cases.Reader.Family(ctx, scope, c.Number)
	if err != nil {
		return nil, err
	}

	if family != nil {
		all = family.Children
	}

	letters, err := s.Bidding.Store.Letters(ctx, c.Number)
	for _, l := range letters {
		number, err := s.Tenders.LetterCaseNumber(ctx, l)
		if err != nil {
			return nil, err
		}
		if number == "" || slices.ContainsFunc(all, func(o record.Case) bool { return o.Number == number }) {
			continue
		}
		if kase, err := s.Reader.Case(ctx, scope, number); err == nil {
			all = append(all, kase)
		} else if procedure.AsError(err) == nil {
			return nil, err
		}
	}

	return all, err
}

// archiveRemedies adds the text of each 询问, 质疑 and 投诉 with its answers and documents. Their attachments come with
// the linked cases.
func (s *Service) archiveRemedies(ctx context.Context, c record.Case, list *cases.Archive) error {
	linked, err := s.linkedCases(ctx, c)
	if err != nil {
		return err
	}

	for _, child := range linked {
		r, err := s.Tenders.LoadRemedy(ctx, child)
		if err != nil {
			return err
		}
		if r == nil {
			continue
		}

		part := child.KindName + " " + child.Number
		lines := []string{
			part,
			"供应商：" + strings.TrimSpace(r.By+" "+r.Code),
			"收到日期：" + r.Received.Long(),
			r.About,
			r.Points,
		}

		for _, step := range r.Steps {
			lines = append(lines, "", tenders.PreciseTime(step.At)+"　"+step.Title+"："+step.Label, step.Opinion)
		}

		list.Add(part, cases.ArchiveFile{
			Name:    "来函和答复的全文",
			What:    r.By + "提出",
			At:      child.StartedAt,
			Link:    cases.CasePage(child.Number, ""),
			Label:   "来函和答复的全文",
			Case:    child.Number,
			Content: textFile(lines...),
		})

		papers := documents.New(s.Cases, s.Cases.Reader, s.Cases.Definitions, s.Cases.Blobs, s.Cases.DocumentKinds)
		own, err := papers.Archive(ctx, child.Number)
		if err != nil {
			return err
		}
		hasDocuments := func(p cases.ArchivePart) bool { return p.Title == cases.DocumentsPart }
		if at := slices.IndexFunc(own, hasDocuments); at >= 0 {
			for _, paper := range own[at].Papers {
				paper.Case = child.Number
				list.Add(part, paper)
			}
		}
	}

	return nil
}

// archiveContracts adds the books of a case's contracts, cancelled ones too.
func (s *Service) archiveContracts(ctx context.Context, c record.Case, list *cases.Archive) error {
	all, err := s.Contracts.Contracts(ctx)
	for _, summary := range slices.Backward(all) {
		if summary.Case != c.Number {
			continue
		}

		h, err := s.Ledger.LoadContract(ctx, summary.ID)
		if err != nil {
			return err
		}
		link, name := "/contracts/"+url.PathEscape(h.ID), "合同 "+h.Book.Number+" 的台账"
		place := func(code string) string { return h.Units[code].Name }

		list.Add("合同台账", cases.ArchiveFile{
			Name:    name,
			What:    "合同条款和全部登记记录",
			At:      h.Book.Entries[0].At,
			Link:    link,
			Label:   oneLine(name),
			Content: textFile(bookLines(h, place)...),
		})
		for _, e := range h.Book.Entries {
			if e.Work == nil { // records of service are many, and stand in the book
				list.Add("合同台账", cases.ArchiveFile{
					Name:  h.Book.EntryTitle(e),
					What:  h.Book.DescribeEntry(e, place),
					At:    e.At,
					Link:  link,
					Label: fmt.Sprintf("第 %d 笔　%s", e.Seq, h.Book.EntryTitle(e)),
				})
			}
		}
	}
	return err
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// bookLines returns a contract's terms and entries as lines of Chinese text. place returns a community's
// name by its code.
func bookLines(h contracts.VisibleContract, place func(code string) string) []string {
	b := h.Book
	lines := []string{
		"合同编号：" + b.Number,
		"合同名称：" + b.Title,
		"承接单位：" + b.Provider.Label() + " " + b.Provider.Code,
		"合同金额：" + rules.Yuan(b.Price) + " 元",
		"期限：" + b.Term.From + " 至 " + b.Term.Until,
		fmt.Sprintf("付款期限：%d 日", b.PayWithin),
		"采购预算：" + rules.Yuan(b.Budget) + " 元",
	}

	for _, f := range b.Funds {
		lines = append(lines, fmt.Sprintf("%d 年度资金：%s 元（%s）", f.Year, rules.Yuan(f.Fen), f.Basis))
	}

	for _, m := range b.Milestones {
		for _, item := range m.Items {
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("%s（%s）：%s %s 元　%s",
				m.Name, m.Due.Long(), item.Name, rules.Yuan(item.Fen), item.Standard)))
		}
		if m.SetOff > 0 {
			lines = append(lines, fmt.Sprintf("%s的价款另含预付款 %s 元", m.Name, rules.Yuan(m.SetOff)))
		}
	}

	lines = append(lines, "")
	for _, e := range b.Entries {
		lines = append(lines, fmt.Sprintf("%d. %s　%s　%s：%s",
			e.Seq, tenders.PreciseTime(e.At), e.By.Name, b.EntryTitle(e), b.DescribeEntry(e, place))+
			procedure.DescribeDoubts(e.Warnings))
	}

	if b.Broken > 0 {
		lines = append(lines, fmt.Sprintf("第 %d 笔记录已在数据库中被改动，该笔及其后的记录未列出。", b.Broken))
	}
	return append(lines, "", "末笔摘要："+b.Head)
}

// archivePlacements adds where each notice appeared, and which required placements are not recorded.
func (s *Service) archivePlacements(ctx context.Context, c record.Case, list *cases.Archive) error {
	p, err := s.Tenders.LoadNotices(ctx, c)
	for _, n := range p.Notices {
		var lines []string
		at := n.From
		for _, r := range p.Records {
			if r.Notice == n.ID {
				lines, at = append(lines, r.By.Title()+" "+tenders.PreciseTime(r.At)+" 登记："+r.Text()), r.At
			}
		}

		current, placed := p.Current[n.ID]
		what := "未登记本公告在指定媒体的发布情况。"
		if placed {
			what = current.Text() + p.Duties[n.ID].Late
		} else if !p.Duties[n.ID].Required && len(lines) == 0 {
			continue
		}

		list.Add("公告", cases.ArchiveFile{
			Name:    p.Label(n) + "的发布记录",
			What:    what,
			At:      at,
			Link:    cases.CasePage(c.Number, "?tab=notices"),
			Content: textFile(append([]string{n.Title, what, ""}, lines...)...),
		})
	}
	return err
}
