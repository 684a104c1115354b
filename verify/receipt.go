package verify

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

// ErrReceipt means that a receipt is invalid. The wrapping error says why, in Chinese.
var ErrReceipt = errors.New("回执无效")

// Receipt is a ballot that is proven to be in the ledger of a poll.
type Receipt struct {
	Number  string    `json:"number"`
	Tracker string    `json:"tracker"`
	Index   int64     `json:"index"`
	Voter   string    `json:"voter"` // pseudonym
	N       int64     `json:"n"`
	Choice  string    `json:"choice"`
	Weight  Weight    `json:"weight"`
	Channel string    `json:"channel"`
	At      time.Time `json:"at"`
	Size    int64     `json:"size"`   // leaves that the checkpoint covers
	Signed  time.Time `json:"signed"` // when it was signed
	// Listed is the ballot's number on the published list of ballots of a sealed vote.
	Listed string `json:"listed,omitempty"`

	leaf tlog.Hash
	salt string
}

// receiptFile is a voter's receipt: either the proof as the server returns it, or the voting page's file
// that contains it.
type receiptFile struct {
	proof
	Saved *proof `json:"proof"`
}

type proof struct {
	Leaf       string   `json:"leaf"`
	Index      int64    `json:"index"`
	Checkpoint string   `json:"checkpoint"`
	Hashes     []string `json:"hashes"`
}

// VerifyReceipt checks a receipt with the public key alone. It proves that the ballot was in the ledger when the
// checkpoint was signed. Whether and how it was counted is shown by the recount of the export.
func VerifyReceipt(r io.Reader, key string) (Receipt, error) {
	text, _ := toUTF8(io.LimitReader(r, maxLineBytes))
	var file receiptFile
	if err := json.NewDecoder(text).Decode(&file); err != nil {
		return Receipt{}, invalidReceipt("文件不是回执：%v", err)
	}

	proof := file.proof
	if file.Saved != nil {
		proof = *file.Saved
	}
	verifier, err := note.NewVerifier(key)
	if err != nil {
		return Receipt{}, invalidReceipt("公钥格式不正确")
	}

	opened, err := note.Open([]byte(proof.Checkpoint), note.VerifierList(verifier))
	if err != nil {
		return Receipt{}, invalidReceipt("检查点不是这把公钥签的")
	}
	point, ok := parseCheckpoint(opened.Text)
	if !ok {
		return Receipt{}, invalidReceipt("检查点读不懂")
	}

	ballot, _ := parseLeaf(proof.Leaf)
	if ballot == nil {
		return Receipt{}, invalidReceipt("票的内容读不懂")
	}
	if point.origin != "gongzhi/"+ballot.poll || verifier.Name() != point.origin {
		return Receipt{}, invalidReceipt("检查点属于 %q，票属于 %q", point.origin, ballot.poll)
	}
	if proof.Index < 0 || proof.Index >= point.size {
		return Receipt{}, invalidReceipt("检查点签到第 %d 条，票在第 %d 条", point.size, proof.Index+1)
	}

	path := make(tlog.RecordProof, len(proof.Hashes))
	for i, text := range proof.Hashes {
		b, err := hex.DecodeString(text)
		if err != nil || len(b) != tlog.HashSize {
			return Receipt{}, invalidReceipt("第 %d 个摘要读不懂", i+1)
		}
		path[i] = tlog.Hash(b)
	}

	leaf := tlog.RecordHash([]byte(proof.Leaf))
	if tlog.CheckRecord(path, point.size, point.root, proof.Index, leaf) != nil {
		return Receipt{}, invalidReceipt("这张票不在检查点所签的账本里")
	}

	receipt := Receipt{
		Number:  ballot.poll,
		Tracker: shortCode(leaf),
		Index:   proof.Index,
		Voter:   ballot.voter,
		N:       ballot.n,
		Choice:  ballot.choice,
		Weight:  Weight{ballot.heads, ballot.area},
		Channel: ballot.channel,
		At:      ballot.at,
		Size:    point.size,
		Signed:  point.at,
		leaf:    leaf,
		salt:    ballot.salt,
	}

	if ballot.salt != "" { // its hash is public, and must not lead to the receipt
		receipt.Tracker = shortCode(sha256.Sum256([]byte("gongzhi tracker 2\n" + proof.Leaf)))
		receipt.Listed = shortCode(sha256.Sum256([]byte("gongzhi list number 1\n" + ballot.salt)))[:12]
	}
	return receipt, nil
}

// shortCode encodes the first 80 bits of a digest in Crockford's base 32.
func shortCode(digest [32]byte) string {
	return base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ").EncodeToString(digest[:10])
}

// checkReceipts checks that the ballot of each receipt in v.known is in the ledger, on the voter list and on the ballot
// list, with the same choice, and notes the ballots' list numbers in the check's detail. Only a receipt shows that a
// sealed choice is the voter's.
func (v *recount) checkReceipts() {
	if len(v.known.Receipts) == 0 {
		v.setSkipReason(ownBallot, "没有给出回执：封票里装的是不是本人的选择，只有本人能用回执核对")
		return
	}

	v.begin(ownBallot)
	curve := newCurve()
	var found []string
	for i, file := range v.known.Receipts {
		name := fmt.Sprintf("第 %d 张回执", i+1)
		r, err := VerifyReceipt(strings.NewReader(file), v.key)
		if err != nil {
			v.fail(ownBallot, "%s：%v", name, err)
			continue
		}

		place, listed := v.sealed.places[string(curve.commit(r.Choice, r.salt))]
		switch {
		case r.Number != v.head.Number:
			v.fail(ownBallot, "%s是表决 %s 的", name, r.Number)
		case r.Index >= int64(len(v.leaves)) || v.leaves[r.Index] != r.leaf:
			v.fail(ownBallot, "%s：账本第 %d 条不是这张票", name, r.Index+1)
		case !v.head.inWindow(r.Index, r.At, r.Channel):
			v.fail(ownBallot, "%s：录入的时间 %s 与表决时段、截止后录入的标记不符", name, formatTime(r.At))
		case !listed:
			v.fail(ownBallot, "%s：名单上没有这张票。后来改过票的，请用最后一张回执", name)
		case v.sealed.areas[place] != r.Weight.Area:
			v.fail(ownBallot, "%s：名单上是 %s 平方米，回执是 %s 平方米",
				name, formatArea(v.sealed.areas[place]), formatArea(r.Weight.Area))
		case v.sealed.ballots[r.Listed] != r.Choice:
			v.fail(ownBallot, "%s：票表里编号 %s 不是您的选择", name, r.Listed)
		default:
			found = append(found, r.Listed)
		}
	}

	if v.at[ownBallot].State == Passed {
		v.at[ownBallot].Detail = "在票表里的编号：" + strings.Join(found, "、")
	}
}

func invalidReceipt(format string, args ...any) error {
	return fmt.Errorf("%w："+format, append([]any{ErrReceipt}, args...)...)
}
