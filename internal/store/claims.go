package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/store/db"
)

// This file stores claims: named optimistic locks for rules that span several cases. A check reads a claim's version,
// and the transaction that stores the checked request fails if another request has raised it meanwhile.

// Claim returns the current version of the optimistic lock on a subject, and the command that last raised it. The
// version is 0 if none has. It only reads: see LockClaims. It implements claims.ClaimReader.
func (r *Reader) Claim(ctx context.Context, subject string) (claims.Claim, error) {
	claim := claims.Claim{Subject: subject}
	if db.CheckText(subject) != nil { // it comes from a form that its check is going to refuse
		return claim, nil
	}
	err := r.db.Read(ctx).Raw("SELECT version, command FROM claims WHERE subject = ?", subject).
		Row().Scan(&claim.Version, &claim.Command)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return claim, fmt.Errorf("read the claim: %w", err)
	}
	return claim, nil
}

// LockClaims raises the versions of claims (optimistic locks) and holds their rows until the transaction ends. It
// returns claims.CodeConcurrent if a version has changed since it was read. command is the id of the command
// being stored, or "".
func LockClaims(tx *gorm.DB, declared []claims.Claim, command string) error {
	// one order prevents deadlocks
	bySubject := func(a, b claims.Claim) int { return strings.Compare(a.Subject, b.Subject) }
	for _, claim := range slices.SortedFunc(slices.Values(declared), bySubject) {
		result := tx.Exec(`INSERT INTO claims (subject, version, command) VALUES (?, ?, ?)
			ON CONFLICT (subject) DO UPDATE SET version = excluded.version, command = excluded.command WHERE claims.version = ?`,
			claim.Subject, claim.Version+1, command, claim.Version)
		if err := db.RequireChange(result, "lock the claim", errConcurrent()); err != nil {
			return err
		}
	}
	return nil
}

// LockDeclaredClaims is LockClaims for the claims that are declared in the context of tx, if it stores no command.
func LockDeclaredClaims(tx *gorm.DB) error {
	return LockClaims(tx, claims.TakeClaims(tx.Statement.Context), "")
}

func errConcurrent() error {
	return db.Conflict(claims.CodeConcurrent, "他人同时提交了相关内容，请核对后重新提交")
}
