# Why a setting of a challenge's sliders misses its goal.
challenge.setting.overrun: "{who} memerlukan kunci selama {needed}, tetapi kunci itu luput selepas {lasted}."
challenge.setting.no-validity: "{n} daripada {total} nod membalas OK, tetapi itu mengambil masa {elapsed}, jadi TTL {ttl} tidak meninggalkan tempoh sah."
challenge.setting.no-quorum: "{n} daripada {total} nod membalas dalam had masa {timeout}, sedangkan {who} memerlukan {need}."
challenge.setting.gave-up: "{who} berhenti selepas menunggu {waited}, tetapi kunci {with} menghalangnya selama {needed}."
challenge.setting.gave-up.ever: "{who} menunggu {waited}, tetapi {with} masih memegang kunci."
challenge.setting.late: "{who} hanya memperoleh kunci pada {t}, kerana kunci {with} kekal selama {lasted}."
