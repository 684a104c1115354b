package ballot

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"gongzhi/internal/procedure"
)

// A checkpoint is a signed statement of the size and Merkle root of a poll's ledger, the append-only log of its
// ballots. Whoever keeps one can detect later changes to those ballots. This file signs and verifies checkpoints.

// checkpointText returns the text to sign for a checkpoint: origin, size, root and signing time, one on each line.
func checkpointText(origin string, size int64, root tlog.Hash, at time.Time) string {
	return fmt.Sprintf("%s\n%d\n%s\nat %s\n", origin, size, root, at.UTC().Format(leafTime))
}

func signCheckpoint(s Secret, number string, size int64, root tlog.Hash, at time.Time) (Checkpoint, error) {
	at = at.Truncate(time.Microsecond)
	signed, err := signNote(s, number, checkpointText(Origin(number), size, root, at))
	if err != nil {
		return Checkpoint{}, err
	}
	return Checkpoint{Size: size, Root: hex.EncodeToString(root[:]), Note: signed, At: at}, nil
}

// signNote signs text with the checkpoint key of poll number, and returns text and signature in the
// format of sumdb/note.
func signNote(s Secret, number, text string) (string, error) {
	signer, err := s.Signer(Origin(number))
	if err != nil {
		return "", fmt.Errorf("checkpoint key of %s: %w", number, err)
	}
	signed, err := note.Sign(&note.Note{Text: text}, signer)
	if err != nil {
		return "", fmt.Errorf("sign for %s: %w", number, err)
	}
	return string(signed), nil
}

// hasOtherSigner reports whether a note is well formed but has no signature by the given key. It is false
// for a damaged note.
func hasOtherSigner(signed, verifierKey string) bool {
	verifier, err := note.NewVerifier(verifierKey)
	if err != nil {
		return false
	}
	_, err = note.Open([]byte(signed), note.VerifierList(verifier))
	return errors.As(err, new(*note.UnverifiedNoteError))
}

// openCheckpoint verifies the signature of a checkpoint's note and parses it.
func openCheckpoint(signed, verifierKey string) (origin string, tree tlog.Tree, at time.Time, err error) {
	verifier, err := note.NewVerifier(verifierKey)
	if err != nil {
		return "", tlog.Tree{}, at, refuse(procedure.Invalid, CodeReceipt, "核验公钥格式不正确")
	}

	opened, err := note.Open([]byte(signed), note.VerifierList(verifier))
	if err != nil {
		return "", tlog.Tree{}, at, refuse(procedure.Invalid, CodeReceipt, "检查点的签名无效")
	}
	lines := strings.Split(opened.Text, "\n")
	if len(lines) != 5 || lines[4] != "" {
		return "", tlog.Tree{}, at, refuse(procedure.Invalid, CodeReceipt, "检查点的格式不正确")
	}

	size, err := strconv.ParseInt(lines[1], 10, 64)
	root, rootErr := tlog.ParseHash(lines[2])
	at, timeErr := time.Parse("at "+leafTime, lines[3])
	if err != nil || size < 0 || rootErr != nil || timeErr != nil {
		return "", tlog.Tree{}, time.Time{}, refuse(procedure.Invalid, CodeReceipt, "检查点的格式不正确")
	}

	return lines[0], tlog.Tree{N: size, Hash: root}, at, nil
}

// Proof is a Merkle inclusion proof of a ballot in the ledger. The public key alone verifies it.
type Proof struct {
	Leaf       string   `json:"leaf"`
	Index      int64    `json:"index"`
	Checkpoint string   `json:"checkpoint"` // note
	Hashes     []string `json:"hashes"`     // hex, from the leaf up
}

// VerifyProof verifies a proof with the public key. The error's message is in Chinese.
func VerifyProof(p Proof, verifierKey string) error {
	origin, tree, _, err := openCheckpoint(p.Checkpoint, verifierKey)
	if err != nil {
		return err
	}

	lines := strings.SplitN(p.Leaf, "\n", 3)
	if len(lines) < 3 || lines[1] != "poll "+strings.TrimPrefix(origin, "gongzhi/") {
		return refuse(procedure.Invalid, CodeReceipt, "该检查点不属于本次表决")
	}
	if p.Index < 0 || p.Index >= tree.N {
		return refuse(procedure.Invalid, CodeReceipt, "检查点签名时，投票记录中尚无第 %d 条", p.Index+1)
	}

	proof := make(tlog.RecordProof, len(p.Hashes))
	for i, text := range p.Hashes {
		b, err := hex.DecodeString(text)
		if err != nil || len(b) != tlog.HashSize {
			return refuse(procedure.Invalid, CodeReceipt, "证明的第 %d 个摘要格式不正确", i+1)
		}
		copy(proof[i][:], b)
	}

	if tlog.CheckRecord(proof, tree.N, tree.Hash, p.Index, tlog.RecordHash([]byte(p.Leaf))) != nil {
		return refuse(procedure.Invalid, CodeReceipt, "该表决票不在检查点所签名的投票记录中")
	}
	return nil
}
