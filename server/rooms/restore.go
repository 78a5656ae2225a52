package rooms

import (
	"context"
	"errors"
	"fmt"
	"time"

	"lockstep/server/internal/classroom/roomlog"
	"lockstep/server/internal/classroom/roomstate"
	"lockstep/server/internal/recovery"
	"lockstep/server/room"
)

// A Redis failover can roll back acknowledged votes. Two other copies restore them: the
// replica that applied them, and the signed receipt that each voter's page keeps. See package
// recovery.

// backup returns the polls and votes that the next replica must check, once this one has failed.
func (p *replica) backup(cause error) (backup []roomstate.Restore) {
	if !p.rooms.shared || errors.Is(cause, roomlog.ErrNoRoom) || errors.Is(cause, roomlog.ErrNewer) {
		return nil
	}
	p.inRoom(func() {
		backup = p.restoring
		if p.joined { // a replica that never joined has acknowledged nothing
			backup = append(backup, p.state.Backup()...)
		}
	})
	return backup
}

// reload loads a room that has a backup, even if none of its viewers reconnects. The new replica
// takes the backup from the journal and restores it.
func (rs *Rooms) reload(ctx context.Context, code string, _ []roomstate.Restore) (restored bool, err error) {
	defer func() {
		if v := recover(); v != nil { // one room must not stop the server
			rs.log.Error("rooms: panic while reloading a room", "room", room.Code(code).Redacted(), "panic", v)
		}
	}()
	r, err := rs.find(ctx, room.Code(code))
	if r == nil && err == nil {
		rs.backups.Take(code) // the room no longer exists
	}
	return false, err
}

// restore submits whatever the room lacks from a backup. It is called before the replica
// starts, so these operations precede every join and vote through this server.
func (p *replica) restore(backup []roomstate.Restore) {
	p.restoring = p.state.Missing(backup...)
	if len(p.restoring) > 0 {
		p.rooms.log.Warn("rooms: Redis rolled back a room; restoring its polls and votes", "room", p.room.code.Redacted())
	}
	for _, r := range p.restoring {
		p.post(roomstate.Op{Restore: &r}, func(roomstate.Result) { p.restoring = p.restoring[1:] })
	}
}

const receiptFormat = "%s %d %d %d" // the fields are origin, round, choice and time

// receipt returns proof of a member's counted vote, or "" if the store cannot roll back.
func (m *member) receipt(v room.Vote) string {
	if !m.rooms.shared {
		return ""
	}
	origin, b := m.room.replica.state.Ballot(m.name, v)
	return m.signer().Sign(fmt.Sprintf(receiptFormat, origin, b.Round, b.Choice, b.Time))
}

// signer signs receipts that are valid only for this person in this room. It uses the same HMAC
// as [room.Name], but no cookie has the form of its input, so the MAC never equals a person's
// name.
func (m *member) signer() recovery.Signer {
	return func(text string) []byte {
		mac := m.room.state.NameOf("receipt " + string(m.name[:]) + text)
		return mac[:]
	}
}

// restoreVote restores the vote in a receipt. It uses Redis only if the room lacks the vote.
func (m *member) restoreVote(c *room.Command) {
	r := roomstate.Restore{Ballots: []roomstate.Ballot{{Name: m.name[:]}}}
	b := &r.Ballots[0]
	missing := false
	m.room.do(m.ctx, func(time.Time) {
		text, signed := m.signer().Verify(c.Receipt)
		if _, err := fmt.Sscanf(text, receiptFormat, &r.Origin, &b.Round, &b.Choice, &b.Time); err != nil || !signed {
			m.refuse(c.N, room.Unknown)
		} else if missing = m.room.replica.state.Missing(r) != nil; !missing {
			m.ack(c.N)
		}
	})
	if !missing {
		return
	}
	m.room.replica.submit(roomstate.Op{Restore: &r}, func(result roomstate.Result) {
		if result.Err != nil {
			m.refuse(c.N, result.Err)
		} else {
			m.ack(c.N)
		}
	})
}

// ownerView is a [room.OwnerView] with the number of votes that could not be restored.
type ownerView struct {
	room.OwnerView
	Unrestored int `json:"unrestored,omitempty"`
}

func (r *Room) ownerView() *ownerView {
	return &ownerView{r.state.OwnerView(), r.replica.state.Unrestored()}
}
